package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import proglog.LogCursor;
import proglog.grpc.RemoteLog;

/// A producer that appends in the background. It retries on one node after the other, with the same
/// sequence, until it gets an offset. For many threads.
final class SteadyProducer implements AutoCloseable {

    private final Supplier<List<NodeEndpoint>> endpoints;
    private final long producer = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final ConcurrentNavigableMap<Long, String> acknowledged = new ConcurrentSkipListMap<>();
    private final Thread thread = Thread.ofVirtual().name("load").unstarted(this::run);
    private volatile boolean isOver;

    private SteadyProducer(Supplier<List<NodeEndpoint>> endpoints) {
        this.endpoints = endpoints;
    }

    /// Begins to append to the cluster whose nodes are at `endpoints`, which is asked again
    /// whenever one does not answer.
    static SteadyProducer start(Supplier<List<NodeEndpoint>> endpoints) {
        SteadyProducer steadyProducer = new SteadyProducer(endpoints);
        steadyProducer.thread.start();
        return steadyProducer;
    }

    private void run() {
        try (RetryingClient client = new RetryingClient(endpoints, producer)) {
            for (long sequence = 1; !isOver; sequence++) {
                append(client, sequence);
            }
        }
    }

    private void append(RetryingClient client, long sequence) {
        String value = "%s/%s".formatted(producer, sequence);
        Optional<Long> offset = Optional.empty();
        while (offset.isEmpty() && !isOver) {
            offset = client.append(sequence, value);
        }
        offset.ifPresent(told -> acknowledged.put(told, value));
    }

    /// How many records were acknowledged so far.
    int count() {
        return acknowledged.size();
    }

    /// Waits until `more` records than now were acknowledged.
    void awaitMore(int more) {
        int goal = count() + more;
        Waiting.until("%s more records".formatted(more)).until(() -> count() >= goal);
    }

    /// Stops appending, and waits until what had begun has ended.
    @Override
    public void close() {
        isOver = true;
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Fails unless the log at `endpoint` has every acknowledged record at its offset, and none
    /// twice.
    void verify(String name, NodeEndpoint endpoint) throws InterruptedException {
        long next = acknowledged.lastKey() + 1;
        Waiting.until(name + " has all records")
                .until(() -> endpoint.next().filter(end -> end >= next).isPresent());
        Map<Long, String> found = read(endpoint, next);
        assertThat(found)
                .as("acknowledged, and in the log of %s", name)
                .containsAllEntriesOf(acknowledged);
        assertThat(found.values()).as("in the log of %s once", name).doesNotHaveDuplicates();
    }

    private Map<Long, String> read(NodeEndpoint endpoint, long next) throws InterruptedException {
        Map<Long, String> found = new TreeMap<>();
        ManagedChannel channel = endpoint.open();
        try (RemoteLog log = new RemoteLog(channel);
                LogCursor cursor = log.follow(0)) {
            for (long offset = 0; offset < next; offset++) {
                String value = cursor.next().value().toUtf8();
                if (value.startsWith(producer + "/")) {
                    found.put(offset, value);
                }
            }
        } finally {
            channel.shutdownNow();
        }
        return found;
    }
}
