package proglog.checks.broken.raft;

import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Executor;

/// A protocol that no test can simulate: it has threads, a socket, clocks and a file.
public record Ticker(Thread thread, Executor pool, Socket socket, Clock clock, Path file) {

    long now() {
        return System.nanoTime();
    }
}
