package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import proglog.kafkatest.HostCalls.Call;
import proglog.kafkatest.HostCalls.Reply;

/// This JVM's side of its [Host]. The first broker starts the host, which then stays warm until
/// this JVM ends. The end of its server log is kept in memory. Thread-safe.
final class HostProcess {

    /// For any call, beyond the call's own timeout.
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int KEPT_LINES = 60;

    private static @Nullable NodeDirectory directory; // guarded by the class; holds its lock
    private static @Nullable HostProcess current; // guarded by the class

    private final Process process;
    private final ObjectOutputStream calls; // its own lock
    private final AtomicInteger lastCall = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();
    private final Deque<String> lastLines = new ArrayDeque<>(); // its own lock
    private final CompletableFuture<@Nullable Void> logEnded = new CompletableFuture<>();

    private HostProcess(Process process) throws IOException {
        this.process = process;
        this.calls = new ObjectOutputStream(process.getOutputStream());
        calls.flush();
    }

    /// The host. After a crash, a new one gets the data of the former one.
    static synchronized HostProcess running() throws IOException {
        if (current == null || !current.isAlive()) {
            Path java = Jdks.here().java();
            NodeJars jars = NodeJars.unpack();
            if (directory == null) {
                directory = NodeDirectory.create(Path.of(System.getProperty("java.io.tmpdir")));
            }
            current = start(jars.host(java, directory.path()));
        }
        return current;
    }

    /// The host, without starting one.
    static synchronized Optional<HostProcess> ifRunning() {
        return Optional.ofNullable(current).filter(HostProcess::isAlive);
    }

    private static HostProcess start(ProcessBuilder command) throws IOException {
        // Those variables are meant for the tests, such as the port of a debugger.
        command.environment()
                .keySet()
                .removeIf(name -> name.matches("PROGLOG_.*|(JAVA_TOOL|JDK_JAVA|_JAVA)_OPTIONS"));
        HostProcess host = new HostProcess(command.start());
        for (Runnable reader : List.<Runnable>of(host::readReplies, host::readLog)) {
            Thread thread = new Thread(reader, "test-broker-host");
            thread.setDaemon(true);
            thread.start();
        }
        return host;
    }

    private void readReplies() {
        try (var replies = new ObjectInputStream(process.getInputStream())) {
            while (true) {
                Reply reply = (Reply) replies.readObject();
                CompletableFuture<Reply> waiting = pending.remove(reply.number());
                if (waiting != null) {
                    waiting.complete(reply);
                }
            }
        } catch (IOException | ClassNotFoundException ended) {
            process.toHandle().destroyForcibly(); // it could answer no further call
        }
    }

    private void readLog() {
        try (var lines = process.errorReader(UTF_8)) {
            lines.lines().forEach(this::keep);
        } catch (IOException | UncheckedIOException ended) {
            keep(ended.toString());
        }
        process.onExit().join();
        logEnded.complete(null);
        System.err.println(failure("has crashed").getMessage()); // clients would only time out
    }

    private void keep(String line) {
        synchronized (lastLines) {
            lastLines.addLast(line);
            if (lastLines.size() > KEPT_LINES) {
                lastLines.removeFirst();
            }
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// An exception with the end of the server log, which says that the test broker `what`.
    IllegalStateException failure(String what) {
        if (!isAlive()) {
            logEnded.completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        }
        synchronized (lastLines) {
            String log = String.join(System.lineSeparator(), lastLines);
            return new IllegalStateException(
                    "the test broker "
                            + what
                            + (log.isEmpty()
                                    ? ""
                                    : "; its server log ends with:%n%s".formatted(log)));
        }
    }

    /// Calls the host. A call that the host rejects throws an `IllegalArgumentException`, and any
    /// other failure an `IllegalStateException`.
    HostCalls brokers() {
        return (HostCalls)
                Proxy.newProxyInstance(
                        HostCalls.class.getClassLoader(),
                        new Class<?>[] {HostCalls.class},
                        (proxy, method, arguments) -> call(method.getName(), List.of(arguments)));
    }

    private @Nullable Object call(String method, List<Object> arguments) {
        Call call = new Call(lastCall.incrementAndGet(), method, arguments);
        Duration timeout =
                arguments.get(arguments.size() - 1) instanceof Duration own
                        ? PATIENCE.plus(own)
                        : PATIENCE;
        CompletableFuture<Reply> waiting = new CompletableFuture<>();
        pending.put(call.number(), waiting);
        try {
            send(call);
            CompletableFuture.anyOf(waiting, logEnded).get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw interrupted();
        } catch (TimeoutException | ExecutionException late) {
            throw failure("has not responded within " + timeout.toSeconds() + " s");
        } finally {
            pending.remove(call.number());
        }
        if (!waiting.isDone()) {
            throw failure("has crashed");
        }
        Reply reply = waiting.join();
        if (reply.failure() != null) {
            throw reply.isRejected()
                    ? new IllegalArgumentException(reply.failure())
                    : failure("has failed: " + reply.failure());
        }
        return reply.result();
    }

    static IllegalStateException interrupted() {
        return new IllegalStateException(
                "the thread was interrupted while it waited for the test broker");
    }

    private void send(Call call) {
        synchronized (calls) {
            try {
                calls.writeObject(call);
                calls.reset();
                calls.flush();
            } catch (IOException ended) {
                process.toHandle().destroyForcibly(); // it could read no further call
            }
        }
    }
}
