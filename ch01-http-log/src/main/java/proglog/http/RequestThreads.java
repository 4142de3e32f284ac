package proglog.http;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/// The virtual threads of the requests in flight. There is at most one per connection. Thread-safe.
final class RequestThreads {

    private final ThreadFactory factory = Thread.ofVirtual().name("http-request-", 0).factory();
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();

    void start(Runnable request) {
        Thread thread =
                factory.newThread(() -> {
                    try {
                        request.run();
                    } finally {
                        running.remove(Thread.currentThread());
                    }
                });
        running.add(thread);
        thread.start();
    }

    /// Interrupts all running threads, and waits for each up to `timeout`.
    void stop(Duration timeout) {
        running.forEach(Thread::interrupt);
        for (Thread thread : running) {
            try {
                thread.join(timeout);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
