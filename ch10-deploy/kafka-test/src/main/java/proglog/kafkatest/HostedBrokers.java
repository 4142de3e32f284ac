package proglog.kafkatest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import proglog.cli.dev.HostedNode;
import proglog.cli.dev.NodeHost;

/// The brokers in the [Host], each with a directory that is named after its number. Thread-safe.
final class HostedBrokers implements HostCalls {

    private static final int KEPT_FAULTS = 1000;

    private final Path directory;
    private final NodeHost nodes;
    private final Deque<Struck> struck = new ArrayDeque<>(); // its own lock
    private long faults; // so far; guarded by `struck`
    private final Map<Integer, Broker> brokers = new ConcurrentHashMap<>();

    // Its lock orders the calls that start and stop its node.
    private static final class Broker {
        private volatile @Nullable HostedNode node;
        private boolean isClosed;

        synchronized void kill() {
            if (node != null) {
                node.close();
                node = null;
            }
        }

        synchronized HostedNode running() {
            if (node == null) {
                throw new IllegalStateException("the test broker was killed or closed");
            }
            return node;
        }
    }

    private HostedBrokers(Path directory) {
        this.directory = directory;
        this.nodes = NodeHost.open(directory, TopicCreation.CLIENT_ID, this::keep);
    }

    static HostedBrokers open(Path directory) {
        return new HostedBrokers(directory);
    }

    private void keep(String what, String meaning) {
        synchronized (struck) {
            struck.addLast(new Struck(faults++, what, meaning));
            if (struck.size() > KEPT_FAULTS) {
                struck.removeFirst();
            }
        }
    }

    @Override
    public long beginTest(String test) {
        synchronized (struck) {
            running().forEach(node -> node.beginTest(test));
            return faults;
        }
    }

    private Stream<HostedNode> running() {
        return brokers.values().stream().flatMap(broker -> Stream.ofNullable(broker.node));
    }

    @Override
    public List<String> endTest(Duration timeout) {
        return running().flatMap(node -> node.endTest(timeout).stream()).toList();
    }

    @Override
    public List<Struck> struck(long first) {
        synchronized (struck) {
            return struck.stream().filter(one -> one.number() >= first).toList();
        }
    }

    private Broker broker(int number) {
        return brokers.computeIfAbsent(number, unused -> new Broker());
    }

    private Path data(int number) {
        return directory.resolve(String.valueOf(number));
    }

    @Override
    public Started start(
            int number,
            Map<String, String> settings,
            List<Integer> ports,
            String drawn,
            String test) {
        Broker broker = broker(number);
        synchronized (broker) {
            if (broker.isClosed) {
                throw new IllegalStateException("the test broker is closed");
            }
            broker.kill();
            HostedNode node;
            try {
                node = nodes.start(data(number), settings, ports, drawn);
            } catch (IOException failure) {
                throw new UncheckedIOException(
                        "it has not started: " + failure.getMessage(), failure);
            }
            node.beginTest(test);
            broker.node = node;
            var unused = node.failure().thenAccept(HostedBrokers::crash);
            return new Started(
                    node.kafka(), node.ports(), node.console(), node.warnings(), node.faults());
        }
    }

    // Such a failure is the disk's, which all nodes share. Their data stays for a restart.
    private static void crash(String reason) {
        System.err.println("a node is out of service: " + reason);
        Runtime.getRuntime().halt(1);
    }

    @Override
    public void kill(int number) {
        broker(number).kill();
    }

    void killAll() {
        brokers.values().forEach(HostedBrokers::end);
    }

    private static void end(Broker broker) {
        synchronized (broker) {
            broker.isClosed = true;
            broker.kill();
        }
    }

    @Override
    public void close(int number) {
        end(broker(number));
        try {
            NodeDirectory.delete(data(number));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private HostClients clients(int number) {
        return new HostClients(broker(number).running());
    }

    @Override
    public void send(int number, String topic, List<TestRecord> records) {
        new TopicRecords(clients(number), topic).send(records);
    }

    @Override
    public @Nullable List<TestRecord> read(int number, String topic, int least, Duration timeout) {
        return new TopicRecords(clients(number), topic).read(least, timeout);
    }

    @Override
    public List<String> awaitAssignment(int number, String group, int members, Duration timeout) {
        try (var progress = GroupProgress.open(clients(number), group)) {
            return HostClients.await(() -> progress.unassigned(members), List::isEmpty, timeout);
        }
    }

    @Override
    public List<String> awaitProcessed(int number, String group, Duration timeout) {
        try (var progress = GroupProgress.open(clients(number), group)) {
            return HostClients.await(progress::unprocessed, List::isEmpty, timeout);
        }
    }
}
