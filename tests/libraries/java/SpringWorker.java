// SPDX-License-Identifier: GPL-3.0-or-later
import io.lettuce.core.ClientOptions;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.resource.ClientResources;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The locks of Spring Integration, which a scheduler renews if there is no lease, and of ShedLock. */
public class SpringWorker extends Worker {
    private final ClientResources resources = ClientResources.create();
    private final ThreadPoolTaskScheduler renewals = new ThreadPoolTaskScheduler();

    private final class Application implements Client {
        private final LettuceConnectionFactory connections;
        private RedisLockRegistry registry;

        Application(URI uri) {
            Duration timeout = Duration.ofMinutes(2);
            SocketOptions socket = SocketOptions.builder().connectTimeout(timeout).build();
            connections = new LettuceConnectionFactory(new RedisStandaloneConfiguration(uri.getHost(), uri.getPort()),
                LettuceClientConfiguration.builder().clientResources(resources).commandTimeout(timeout)
                    .clientOptions(ClientOptions.builder().socketOptions(socket).build()).build());
            connections.afterPropertiesSet();
        }

        public synchronized Mutex mutex(String type, String name, long leaseMs) {
            if (type.startsWith("shedlock")) {
                boolean safe = type.equals("shedlock-safe");
                return scheduled(new RedisLockProvider.Builder(connections).safeUpdate(safe).build(), name, leaseMs);
            }
            registry = new RedisLockRegistry(connections, "billing", leaseMs > 0 ? leaseMs : 60_000);
            registry.setRedisLockType(type.equals("spin") ? RedisLockType.SPIN_LOCK : RedisLockType.PUB_SUB_LOCK);
            if (leaseMs == 0)
                registry.setRenewalTaskScheduler(renewals);
            return registered(registry.obtain(name));
        }

        public synchronized void close() {
            if (registry != null)
                registry.destroy();
            connections.destroy();
        }
    }

    @Override
    Client connect(URI uri) { return new Application(uri); }

    private static Mutex registered(Lock lock) {
        return new Mutex() {
            public void lock() throws InterruptedException { lock.lockInterruptibly(); }

            public boolean tryLock() { return lock.tryLock(); }

            public void unlock() { lock.unlock(); }
        };
    }

    /** ShedLock has no waiters, so lock() is a job that is scheduled every second until it has run. */
    private static Mutex scheduled(LockProvider provider, String name, long leaseMs) {
        return new Mutex() {
            private Optional<SimpleLock> held = Optional.empty();

            public void lock() throws InterruptedException {
                while (!tryLock())
                    Thread.sleep(1000);
            }

            public boolean tryLock() {
                held = provider.lock(new LockConfiguration(Instant.now(), name, Duration.ofMillis(leaseMs), Duration.ZERO));
                return held.isPresent();
            }

            public void unlock() { held.orElseThrow().unlock(); }
        };
    }

    public static void main(String[] arguments) throws Exception {
        SpringWorker worker = new SpringWorker();
        worker.renewals.initialize();
        worker.serve();
    }
}
