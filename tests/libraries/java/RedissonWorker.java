// SPDX-License-Identifier: GPL-3.0-or-later
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.BaseConfig;
import org.redisson.config.BaseMasterSlaveServersConfig;
import org.redisson.config.Config;

/** The locks of Redisson 3 and 4. Without a lease, the watchdog renews a lock. */
public class RedissonWorker extends Worker {
    private static final int TIMEOUT_MS = 120_000;

    // Shared, because a hundred clients with threads of their own would overload a small machine.
    private final EventLoopGroup eventLoop = new NioEventLoopGroup(2);
    private final ExecutorService executor = Executors.newCachedThreadPool();

    private static BaseConfig<?> pooled(BaseMasterSlaveServersConfig<?> servers) {
        servers.setMasterConnectionMinimumIdleSize(1);
        servers.setSlaveConnectionMinimumIdleSize(1);
        return servers;
    }

    private Config configure(URI uri) {
        Config config = new Config().setEventLoopGroup(eventLoop).setExecutor(executor);
        // A busy machine may need more than the default of one second to replicate a lock.
        config.setCheckLockSyncedSlaves(false);
        String address = "redis://" + uri.getAuthority();
        BaseConfig<?> servers = switch (uri.getScheme()) {
            case "redis-cluster" -> pooled(config.useClusterServers().addNodeAddress(address));
            case "redis-sentinel" -> pooled(
                config.useSentinelServers().setCheckSentinelsList(false).setMasterName("main").addSentinelAddress(address));
            default -> config.useSingleServer().setConnectionMinimumIdleSize(1).setAddress(address);
        };
        servers.setTimeout(TIMEOUT_MS);
        servers.setRetryAttempts(100); // of a command that the client could not send yet
        servers.setConnectTimeout(TIMEOUT_MS);
        servers.setSubscriptionTimeout(TIMEOUT_MS);
        return config;
    }

    @Override
    Client connect(URI uri) {
        RedissonClient redisson = Redisson.create(configure(uri));
        return new Client() {
            public Mutex mutex(String type, String name, long leaseMs) {
                return switch (type) {
                    case "semaphore" -> semaphore(redisson.getSemaphore(name));
                    case "permits" -> permits(redisson.getPermitExpirableSemaphore(name), leaseMs);
                    default -> leased(lockOf(redisson, type, name), leaseMs > 0 ? leaseMs : -1);
                };
            }

            public void close() { redisson.shutdown(0, 1000, MILLISECONDS); }
        };
    }

    private static RLock lockOf(RedissonClient redisson, String type, String name) {
        return switch (type) {
            case "reentrant" -> redisson.getLock(name);
            case "fair" -> redisson.getFairLock(name);
            case "spin" -> redisson.getSpinLock(name);
            case "fenced" -> redisson.getFencedLock(name);
            case "read" -> redisson.getReadWriteLock(name).readLock();
            case "write" -> redisson.getReadWriteLock(name).writeLock();
            case "multi" -> redisson.getMultiLock(redisson.getLock(name + ":eu"), redisson.getLock(name + ":us"));
            case "faster-multi" -> redisson.getMultiLock(name, List.<Object>of("eu", "us"));
            default -> throw new IllegalArgumentException(type);
        };
    }

    private static Mutex leased(RLock lock, long leaseMs) {
        return new Mutex() {
            public void lock() throws InterruptedException { lock.lockInterruptibly(leaseMs, MILLISECONDS); }

            public boolean tryLock() { return lock.tryLock(); }

            public void unlock() { lock.unlock(); }
        };
    }

    private static Mutex semaphore(RSemaphore semaphore) {
        semaphore.trySetPermits(1);
        return new Mutex() {
            public void lock() throws InterruptedException { semaphore.acquire(); }

            public boolean tryLock() { return semaphore.tryAcquire(); }

            public void unlock() { semaphore.release(); }
        };
    }

    private static Mutex permits(RPermitExpirableSemaphore semaphore, long leaseMs) {
        semaphore.trySetPermits(1);
        return new Mutex() {
            private String permit;

            public void lock() throws InterruptedException { permit = semaphore.acquire(leaseMs, MILLISECONDS); }

            public boolean tryLock() throws InterruptedException {
                permit = semaphore.tryAcquire(0, leaseMs, MILLISECONDS);
                return permit != null;
            }

            public void unlock() { semaphore.release(permit); }
        };
    }

    public static void main(String[] arguments) throws Exception { new RedissonWorker().serve(); }
}
