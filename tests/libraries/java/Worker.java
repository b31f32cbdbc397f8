// SPDX-License-Identifier: GPL-3.0-or-later
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The request loop of the Java workers. The protocol is described in README.md. */
abstract class Worker {
    /** One thread's access to one lock. */
    interface Mutex {
        void lock() throws Exception;

        boolean tryLock() throws Exception;

        void unlock() throws Exception;
    }

    /** One instance of an application, with connections and a client ID of its own. */
    interface Client extends AutoCloseable {
        Mutex mutex(String type, String name, long leaseMs);
    }

    record Request(String id, String client, String verb, URI uri, String type, String name, long leaseMs) {
        static Request parse(String line) {
            String[] words = line.split(" ");
            return new Request(words[0], words[1], words[2], URI.create(words[3]), words[4], words[5], Long.parseLong(words[6]));
        }
    }

    abstract Client connect(URI uri);

    private final class Session {
        // A Java lock belongs to the thread that acquired it.
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        private volatile Client client;
        private Mutex mutex;

        boolean run(Request request) throws Exception {
            if (request.verb().equals("close")) {
                thread.shutdownNow();
                if (client != null)
                    client.close();
                return true;
            }
            if (mutex == null) {
                client = connect(request.uri());
                mutex = client.mutex(request.type(), request.name(), request.leaseMs());
            }
            switch (request.verb()) {
                case "try" -> { return mutex.tryLock(); }
                case "lock" -> mutex.lock();
                case "unlock" -> mutex.unlock();
                default -> throw new IllegalArgumentException(request.verb());
            }
            return true;
        }

        void reply(Request request) {
            try {
                System.out.println(request.id() + " " + run(request));
            } catch (Throwable error) {
                System.out.println(request.id() + " error " + error.toString().replace('\n', ' '));
            }
        }
    }

    void serve() throws IOException {
        Map<String, Session> sessions = new HashMap<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Request request = Request.parse(line);
            Session session = sessions.computeIfAbsent(request.client(), name -> new Session());
            Runnable task = () -> session.reply(request);
            if (request.verb().equals("close"))
                new Thread(task).start();
            else
                session.thread.execute(task);
        }
        Runtime.getRuntime().halt(0); // threads may still wait for locks
    }
}
