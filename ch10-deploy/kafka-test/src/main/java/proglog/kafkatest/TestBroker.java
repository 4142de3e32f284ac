package proglog.kafkatest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import proglog.kafkatest.HostCalls.Started;

/// A broker for tests: a node of `proglog dev`, on free ports of this machine. All brokers of this
/// JVM run in one child process, which ends with this JVM, even if that is killed, and then deletes
/// their files. Thread-safe.
///
/// If the child has crashed, each call that needs it fails with the end of its server log. No fault
/// strikes the methods that create, send, read and wait.
public final class TestBroker implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final AtomicInteger STARTED = new AtomicInteger();
    private static final Map<Integer, TestBroker> OPEN = new ConcurrentHashMap<>();

    private final int number;
    private final Map<String, String> settings;
    private volatile NodeRun node; // written under this
    private volatile boolean isClosed; // the same

    private TestBroker(int number, Map<String, String> settings, NodeRun node) {
        this.number = number;
        this.settings = settings;
        this.node = node;
    }

    /// Starts a broker, and returns when it is ready.
    public static TestBroker start() {
        return start(Map.of());
    }

    /// Starts a broker with Kafka's broker `settings`, such as `num.partitions`, or with the
    /// variables of its images, such as `KAFKA_NUM_PARTITIONS`. It fails for a setting with which a
    /// program would see something else than on Kafka.
    public static TestBroker start(Map<String, String> settings) {
        int number = STARTED.incrementAndGet();
        Map<String, String> all = Map.copyOf(settings);
        HostProcess host = host();
        try {
            TestBroker broker = new TestBroker(number, all, start(host, number, all, List.of()));
            broker.node.started().warnings().forEach(one -> System.err.println("proglog: " + one));
            OPEN.put(number, broker);
            return broker;
        } catch (RuntimeException failure) {
            end(host, brokers -> brokers.close(number)); // after an interrupt, the start goes on
            throw failure;
        }
    }

    private static HostProcess host() {
        try {
            if (!Thread.currentThread().isInterrupted()) {
                return HostProcess.running();
            }
        } catch (IOException failure) {
            if (!Thread.currentThread().isInterrupted()) {
                throw new UncheckedIOException("the test broker cannot start: " + failure, failure);
            }
        }
        throw HostProcess.interrupted();
    }

    private static NodeRun start(
            HostProcess host, int number, Map<String, String> settings, List<Integer> ports) {
        try {
            FaultSwitch faults = FaultSwitch.OF_THIS_JVM;
            Started started =
                    host.brokers().start(number, settings, ports, faults.value(), faults.test());
            faults.announce(started.faults());
            return new NodeRun(host, started);
        } catch (IllegalArgumentException rejected) {
            throw new IllegalStateException(
                    "the test broker has not started: " + rejected.getMessage(), rejected);
        }
    }

    // Ends a node, also on a thread that is interrupted. A host that has crashed has no nodes.
    private static void end(HostProcess host, Consumer<HostCalls> call) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (host.isAlive()) {
                call.accept(host.brokers());
            }
        } catch (IllegalStateException failure) {
            if (host.isAlive()) {
                throw failure;
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// The open broker whose address is the first of `bootstrapServers`. With
    /// `proglog-kafka-dropin`, that is the broker behind an `EmbeddedKafkaBroker` or a
    /// `KafkaContainer`.
    public static TestBroker at(String bootstrapServers) {
        String port = bootstrapServers.split(",", -1)[0].replaceAll(".*:", "").strip();
        return OPEN.values().stream()
                .filter(one ->
                        one.node.started().ports().stream()
                                .anyMatch(own -> own.toString().equals(port)))
                .findAny()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no test broker of this JVM has the address '%s'"
                                        .formatted(bootstrapServers)));
    }

    /// The `bootstrap.servers` of Kafka's clients. The address stays the same over a restart.
    public String bootstrapServers() {
        return node.started().kafka();
    }

    /// Creates `topic`, unless it exists.
    public void createTopic(String topic, int partitions) {
        TopicCreation.send(running().started().ports().get(0), topic, partitions);
    }

    /// Sends a record with a key and a value in UTF-8, and returns when it is acknowledged.
    public void send(String topic, @Nullable String key, @Nullable String value) {
        send(topic, List.of(TestRecord.of(key, value)));
    }

    /// Sends `records` in their order, and returns when all are acknowledged. A key chooses the
    /// same partition as with Kafka's producer for Java.
    public void send(String topic, List<TestRecord> records) {
        brokers().send(number, topic, List.copyOf(records));
    }

    /// The committed records that `topic` has now, by partition and offset. Fails if there is no
    /// such topic.
    public List<TestRecord> records(String topic) {
        List<TestRecord> records = brokers().read(number, topic, 0, Duration.ZERO);
        if (records == null) {
            throw new IllegalArgumentException(
                    "the test broker has no topic '%s'".formatted(topic));
        }
        return records;
    }

    /// [Waits#awaitRecords] within 30 seconds.
    public List<TestRecord> awaitRecords(String topic, int count) {
        return within(TIMEOUT).awaitRecords(topic, count);
    }

    /// [Waits#awaitAssignment(String)] within 30 seconds.
    public void awaitAssignment(String group) {
        within(TIMEOUT).awaitAssignment(group);
    }

    /// [Waits#awaitAssignment(String, int)] within 30 seconds.
    public void awaitAssignment(String group, int members) {
        within(TIMEOUT).awaitAssignment(group, members);
    }

    /// [Waits#awaitProcessed] within 30 seconds.
    public void awaitProcessed(String group) {
        within(TIMEOUT).awaitProcessed(group);
    }

    /// The same waits with another `timeout`.
    public Waits within(Duration timeout) {
        return new Waits(this, number, timeout);
    }

    /// Begins a fault rule for one `request` of this kind, such as `Produce`, `Fetch` or
    /// `OffsetCommit`.
    public Requests on(String request) {
        return new Requests(this, Map.of("request", Json.string(request)));
    }

    /// Begins a fault rule for one request of any kind.
    public Requests onAny() {
        return new Requests(this, Map.of());
    }

    /// Removes all fault rules.
    public void removeFaults() {
        running().removeFaults();
    }

    /// Kills the node: its connections end without a response, and its port rejects new ones. Its
    /// data stays for [#restart], and its fault rules end. Other brokers go on.
    public synchronized void kill() {
        node.noteKill();
        end(node.host(), brokers -> brokers.kill(number));
    }

    /// Kills the node if it runs, and starts it again with its data and its address.
    public synchronized void restart() {
        requireOpen();
        kill();
        node = start(host(), number, settings, node.started().ports());
    }

    NodeRun running() {
        requireOpen();
        NodeRun now = node;
        now.requireAlive();
        return now;
    }

    HostCalls brokers() {
        return running().host().brokers();
    }

    /// Leaves the broker without faults for the next test. Fails if the node has crashed.
    synchronized void reset() {
        if (isClosed) {
            return;
        }
        NodeRun last = node;
        boolean hasCrashed = last.hasCrashed();
        if (last.isAlive()) {
            removeFaults();
        } else {
            restart();
        }
        if (hasCrashed) {
            throw last.crash();
        }
    }

    /// Restarts the node if its host has crashed while no test used this broker.
    synchronized TestBroker revived() {
        if (node.hasCrashed()) {
            restart();
        }
        return this;
    }

    boolean isClosed() {
        return isClosed;
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the test broker is closed");
        }
    }

    /// Ends the node, and deletes its files. Closing again does nothing.
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            OPEN.remove(number);
            node.noteKill();
            end(node.host(), brokers -> brokers.close(number));
        }
    }
}
