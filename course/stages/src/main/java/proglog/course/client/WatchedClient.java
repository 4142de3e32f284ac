package proglog.course.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import proglog.Deadline;
import proglog.course.Client;

/// Calls the reader's client, and turns an append that fails or never ends into a story. For one
/// thread at a time.
record WatchedClient(ScriptedCluster cluster, Client client) implements AutoCloseable {

    /// A time that no scripted call or election comes near.
    static final Duration AMPLE = Duration.ofHours(1);

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MOST_CALLS = 400;

    /// Appends `values`, a byte for each character, which must succeed, and returns the offset.
    long append(String advice, String... values) throws InterruptedException {
        try {
            long offset = run(advice, values);
            cluster.step("the append returns " + offset);
            cluster.require(
                    cluster.openChannels() <= 2L * ScriptedCluster.NODES.size(),
                    "The client has %s open channels to three servers."
                            .formatted(cluster.openChannels()),
                    "Keep one channel for each server, or shut down a channel that you replace.");
            return offset;
        } catch (ExecutionException failure) {
            cluster.step("the append throws " + failure.getCause());
            throw cluster.story(
                    "An append failed that should succeed.", advice, failure.getCause());
        }
    }

    /// Appends so often at a leader that the client has found already.
    void appendCheaply(int appends) throws InterruptedException {
        String advice = "Remember the leader, so that an append costs one call.";
        long before = cluster.calls("");
        int channels = cluster.channels();
        for (int i = 0; i < appends; i++) {
            append(advice, "more");
        }
        long calls = cluster.calls("") - before;
        // A client that has asked all servers at once may have two calls still on their way.
        cluster.require(
                calls <= appends + 2,
                "%s appends at the same leader made %s calls.".formatted(appends, calls),
                advice);
        cluster.require(
                cluster.channels() == channels,
                "%s appends at the same leader opened further channels.".formatted(appends),
                "A channel is a connection. Keep it for the next call to that server.");
    }

    /// Appends `value`, which must fail, and returns the failure.
    Throwable fail(String advice, String value) throws InterruptedException {
        try {
            cluster.step("the append returns " + run(advice, value));
            throw cluster.story(
                    "An append returned that no server has acknowledged.", advice, null);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof UnsupportedOperationException unwritten) {
                throw unwritten;
            }
            cluster.step("the append throws " + failure.getCause());
            return Objects.requireNonNull(failure.getCause());
        }
    }

    private long run(String advice, String... values)
            throws ExecutionException, InterruptedException {
        cluster.step(
                "the program appends "
                        + (values.length > 9 ? values.length + " values" : List.of(values)));
        List<byte[]> bytes =
                Arrays.stream(values).map(value -> value.getBytes(ISO_8859_1)).toList();
        FutureTask<Long> append = new FutureTask<>(() -> client.append(bytes));
        long mostCalls = cluster.calls("") + MOST_CALLS;
        Thread.ofVirtual().name(PauseClock.APPENDER).start(append);
        try {
            Deadline.after(LIMIT)
                    .poll(
                            Duration.ofMillis(1),
                            () -> append.isDone() || cluster.calls("") > mostCalls);
            if (cluster.calls("") > mostCalls) {
                String broken = "One append made more than %s calls.".formatted(MOST_CALLS);
                throw cluster.story(broken, advice, null);
            }
            if (!append.isDone()) {
                String broken = "An append has not ended after %s s.".formatted(LIMIT.toSeconds());
                throw cluster.stall(broken, advice);
            }
            return append.get();
        } finally {
            append.cancel(true);
        }
    }

    @Override
    public void close() {
        client.close();
        cluster.require(
                cluster.openChannels() == 0,
                "Channels that are still open after close: %s.".formatted(cluster.openChannels()),
                "Each call of config.connect() opens a channel. Shut all down, also those to dead"
                        + " servers and to earlier leaders.");
    }
}
