package proglog.kafkatest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A broker for tests: the node of `proglog dev` in a child process, on free ports of this machine.
/// The child ends with this JVM, even if that is killed, and then deletes its files. Thread-safe.
///
/// If the child has crashed, each call that needs it fails with the end of its server log.
public final class TestBroker implements AutoCloseable {

    private final boolean hasListeners;
    private final List<String> command;
    private final NodeDirectory directory;
    private NodeProcess node; // guarded by this
    private boolean isClosed; // guarded by this

    private TestBroker(
            boolean hasListeners, List<String> command, NodeDirectory directory, NodeProcess node) {
        this.hasListeners = hasListeners;
        this.command = command;
        this.directory = directory;
        this.node = node;
    }

    /// Starts a broker, and returns when it is ready.
    public static TestBroker start() {
        return start(Map.of());
    }

    /// Starts a broker with Kafka's broker `settings`, such as `num.partitions`. It fails for a
    /// setting with which a program would see something else than on Kafka.
    public static TestBroker start(Map<String, String> settings) {
        try {
            Path java = Jdks.here().java();
            NodeJars jars = NodeJars.unpack();
            NodeDirectory directory =
                    NodeDirectory.create(Path.of(System.getProperty("java.io.tmpdir")));
            try {
                List<String> command = new ArrayList<>(jars.command(java, directory.path()));
                command.add("--rpc-port=0");
                settings.forEach((name, value) -> command.add("--override=" + name + "=" + value));
                boolean hasListeners = settings.containsKey("listeners");
                NodeProcess node = NodeProcess.start(onPort(command, hasListeners, "0"));
                return new TestBroker(hasListeners, command, directory, node);
            } catch (IOException | RuntimeException failure) {
                directory.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("the test broker cannot start: " + failure, failure);
        }
    }

    private static List<String> onPort(List<String> command, boolean hasListeners, String port) {
        List<String> all = new ArrayList<>(command);
        if (!hasListeners) {
            all.add("--port=" + port);
        }
        return all;
    }

    /// The `bootstrap.servers` of Kafka's clients. The address stays the same over a restart.
    public synchronized String bootstrapServers() {
        return node.kafka();
    }

    /// Creates `topic`, unless it exists.
    public void createTopic(String topic, int partitions) {
        TopicCreation.send(running().kafka(), topic, partitions);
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
        running().call("DELETE", "/faults", "");
    }

    /// Kills the node, as `kill -9` does. Its data stays for [#restart], and its fault rules end.
    public synchronized void kill() {
        node.kill();
    }

    /// Kills the node if it runs, and starts it again with its data and its address.
    public synchronized void restart() {
        requireOpen();
        node.kill();

        try {
            node =
                    NodeProcess.start(
                            onPort(command, hasListeners, node.kafka().replaceAll(".*:", "")));
        } catch (IOException failure) {
            throw new UncheckedIOException("the test broker cannot restart: " + failure, failure);
        }
    }

    synchronized NodeProcess running() {
        requireOpen();
        node.requireAlive();
        return node;
    }

    /// Leaves the broker without faults for the next test. Fails if the node has crashed.
    synchronized void reset() {
        if (isClosed) {
            return;
        }
        NodeProcess last = node;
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

    synchronized boolean isClosed() {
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
        isClosed = true;
        node.kill();
        directory.close();
    }
}
