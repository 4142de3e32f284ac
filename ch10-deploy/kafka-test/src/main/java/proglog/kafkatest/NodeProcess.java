package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// One run of the node. Its standard input is a pipe from this JVM, whose end stops the node. Its
/// output is kept only in memory. Thread-safe.
final class NodeProcess {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int KEPT_LINES = 60;

    private final Process process;
    private final Deque<String> lastLines = new ArrayDeque<>(); // its own lock
    private final Map<String, String> addresses =
            new ConcurrentHashMap<>(); // as the node prints them
    private final CountDownLatch startEnded = new CountDownLatch(1);
    private final CountDownLatch outputEnded = new CountDownLatch(1);
    private volatile boolean isReady;
    private volatile boolean isKilled;

    private NodeProcess(Process process) {
        this.process = process;
    }

    /// Returns when the node is ready.
    static NodeProcess start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // Those variables are meant for the tests, such as the port of a debugger.
        builder.environment()
                .keySet()
                .removeIf(name ->
                        name.matches(
                                "(KAFKA|PROGLOG)_.*|CLUSTER_ID|(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS"));

        NodeProcess node = new NodeProcess(builder.start());
        Thread reader = new Thread(node::read, "test-broker-output");
        reader.setDaemon(true);
        reader.start();
        boolean isInTime = await(node.startEnded);
        if (!node.isReady) {
            node.kill();
            throw node.failure(
                    isInTime
                            ? "has not started"
                            : "is not ready after " + PATIENCE.toSeconds() + " s");
        }
        return node;
    }

    private void read() {
        try (var lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
            lines.lines().forEach(this::see);
        } catch (IOException | UncheckedIOException ended) {
            // A kill closes the stream.
        } finally {
            outputEnded.countDown();
            startEnded.countDown();
        }
        if (isReady && !isKilled) { // the tests' clients would only time out
            System.err.println(crash().getMessage());
        }
    }

    private void see(String line) {
        synchronized (lastLines) {
            lastLines.addLast(line);
            if (lastLines.size() > KEPT_LINES) {
                lastLines.removeFirst();
            }
        }
        String[] words = line.split(" +", -1);
        if (line.startsWith("the node is ready")) {
            isReady = true;
            startEnded.countDown();
        } else if (line.matches("proglog: (these have no effect|warning).*")) {
            System.err.println(line); // such as a misspelled setting
        } else if (words.length > 1 && List.of("Kafka", "console").contains(words[0])) {
            addresses.putIfAbsent(words[0], words[1]);
        }
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    String kafka() {
        return addresses.getOrDefault("Kafka", "");
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean hasCrashed() {
        return !isKilled && !process.isAlive();
    }

    void requireAlive() {
        if (isKilled) {
            throw new IllegalStateException(
                    "the test broker was killed; restart() starts it again");
        } else if (!process.isAlive()) {
            throw crash();
        }
    }

    IllegalStateException crash() {
        return failure("has crashed");
    }

    private IllegalStateException failure(String what) {
        await(outputEnded);
        synchronized (lastLines) {
            return new IllegalStateException(
                    "the test broker %s; its server log ends with:%n%s"
                            .formatted(what, String.join(System.lineSeparator(), lastLines)));
        }
    }

    /// Calls the admin port, and returns the body of its response.
    String call(String method, String path, String body) {
        requireAlive();
        try {
            var url = URI.create(addresses.get("console") + path).toURL();
            var call = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            call.setRequestMethod(method);
            call.setReadTimeout((int) PATIENCE.toMillis());
            call.setRequestProperty("content-type", "application/json");
            if (!body.isEmpty()) {
                call.setDoOutput(true);
                try (OutputStream out = call.getOutputStream()) {
                    out.write(body.getBytes(UTF_8));
                }
            }
            boolean isDone = call.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream in = isDone ? call.getInputStream() : call.getErrorStream()) {
                String response = new String(in.readAllBytes(), UTF_8);
                if (!isDone) {
                    throw new IllegalArgumentException(Json.error(response));
                }
                return response;
            }
        } catch (IOException failure) {
            requireAlive();
            throw new UncheckedIOException("the test broker does not respond: " + failure, failure);
        }
    }

    /// Returns when the process has ended. Its output is still read to the end.
    void kill() {
        isKilled = true;
        process.toHandle().destroyForcibly();
        process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
