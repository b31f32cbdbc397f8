// SPDX-License-Identifier: GPL-3.0-or-later
// Redisson's RLock, whose watchdog renews the lock. With Redisson 3 or 4 and its dependencies in lib/, run:
// javac -cp 'lib/*' -d . RedissonAdapter.java
// lockscope-cli stress --uri sandbox: --clients 4 --adapter -- java -XX:TieredStopAtLevel=1 -cp '.:lib/*' RedissonAdapter
import java.util.*;
import java.util.concurrent.*;
import org.redisson.Redisson;
import org.redisson.api.*;
import org.redisson.config.Config;
import org.yaml.snakeyaml.Yaml;

public class RedissonAdapter {
    static volatile RedissonClient client;

    public static void main(String[] arguments) {
        Yaml parser = new Yaml(); // JSON is YAML, and Redisson depends on this parser
        Map<Object, ExecutorService> threads = new HashMap<>();
        for (Scanner input = new Scanner(System.in, "UTF-8"); input.hasNextLine();) {
            Map<String, Object> request = parser.load(input.nextLine());
            threads.computeIfAbsent(request.getOrDefault("thread", 0), number -> Executors.newSingleThreadExecutor())
                .execute(() -> System.out.println("{\"id\":" + request.get("id") + "," + replyTo(request) + "}"));
        }
        System.exit(0);
    }

    static String replyTo(Map<String, Object> request) {
        try {
            return perform(request);
        } catch (IllegalMonitorStateException lost) {
            return "\"ok\":false";
        } catch (Exception error) {
            return "\"error\":\"" + error.toString().replaceAll("[^ -~]|[\"\\\\]", " ") + "\"";
        }
    }

    static String perform(Map<String, Object> request) throws InterruptedException {
        String key = (String) request.get("key");
        switch ((String) request.get("op")) {
            case "init":
                connect((Map<?, ?>) ((List<?>) request.get("servers")).get(0), (Number) request.get("ttl_ms"));
                return "\"ok\":true,\"name\":\"Redisson\",\"features\":[\"wait\",\"threads\"]";
            case "acquire":
                long wait = ((Number) request.getOrDefault("wait_ms", 0)).longValue();
                RLock lock = client.getLock(key);
                return "\"ok\":" + (wait > 0 ? lock.tryLock(wait, TimeUnit.MILLISECONDS) : lock.tryLock());
            case "release":
                client.getLock(key).unlock();
                return "\"ok\":true";
            default:
                return "\"error\":\"the library renews its locks automatically\"";
        }
    }

    @SuppressWarnings("deprecation") // the replacements are missing in older versions
    static void connect(Map<?, ?> server, Number ttl) {
        Config config = new Config().setNettyThreads(2).setLockWatchdogTimeout(ttl.longValue());
        config.useSingleServer()
            .setAddress("redis://" + server.get("host") + ":" + server.get("port"))
            .setDatabase((Integer) server.get("db"))
            .setUsername((String) server.get("username"))
            .setPassword((String) server.get("password"))
            .setConnectionMinimumIdleSize(1);
        client = Redisson.create(config);
    }
}
