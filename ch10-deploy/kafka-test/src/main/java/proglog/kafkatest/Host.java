package proglog.kafkatest;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import proglog.kafkatest.HostCalls.Call;
import proglog.kafkatest.HostCalls.Reply;

/// The child process, which hosts all brokers of one JVM of tests. It serves each call of
/// [HostCalls] on a thread of its own, and writes the server log to its standard error.
///
/// It ends with its standard input, and so also when the tests' JVM is killed, or by Ctrl-C. It
/// then deletes its directory.
final class Host {

    private static final int STOP_SECONDS = 10;

    private final HostedBrokers brokers;
    private final ObjectOutputStream replies; // its own lock

    private Host(HostedBrokers brokers, ObjectOutputStream replies) {
        this.brokers = brokers;
        this.replies = replies;
    }

    /// Takes the directory for the brokers' data.
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        var replies = new ObjectOutputStream(new BufferedOutputStream(System.out));
        System.setOut(System.err);
        Path directory = Path.of(arguments[0]);
        Host host = new Host(HostedBrokers.open(directory), replies);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> host.stop(directory), "stop"));
        try (var calls = new ObjectInputStream(System.in)) {
            while (true) {
                Call call = (Call) calls.readObject();
                new Thread(() -> host.send(host.serve(call)), "test-broker-call").start();
            }
        } catch (EOFException testsHaveEnded) {
            // That is the usual end.
        } finally {
            System.exit(0);
        }
    }

    // The nodes stop first, because Windows deletes no open file.
    private void stop(Path directory) {
        CompletableFuture.runAsync(brokers::killAll)
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        try {
            NodeDirectory.delete(directory);
        } catch (IOException failure) {
            throw new UncheckedIOException("the next host deletes " + directory, failure);
        }
    }

    private Reply serve(Call call) {
        Method method =
                Stream.of(HostCalls.class.getMethods())
                        .filter(one -> one.getName().equals(call.method()))
                        .findAny()
                        .orElseThrow();
        try {
            Object result = method.invoke(brokers, call.arguments().toArray());
            return new Reply(call.number(), result, null, false);
        } catch (InvocationTargetException | IllegalAccessException thrown) {
            Throwable failure = Objects.requireNonNullElse(thrown.getCause(), thrown);
            return new Reply(
                    call.number(),
                    null,
                    Objects.requireNonNullElseGet(failure.getMessage(), failure::toString),
                    failure instanceof IllegalArgumentException);
        }
    }

    private void send(Reply reply) {
        synchronized (replies) {
            try {
                replies.writeObject(reply);
                replies.reset();
                replies.flush();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
