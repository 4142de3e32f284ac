package proglog.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import proglog.loadbalance.Proglog;

/// A node in this JVM, on a free port of 127.0.0.1 and in a temporary directory. Thread-safe.
public final class ProglogNode implements AutoCloseable {

    private static final int JAVA = 25;
    private static final String OTHERS =
            "use ProglogContainer, or for Kafka's clients dev.proglog:proglog-kafka-test, which"
                    + " needs only Java 17 and brings no library";

    private final ScratchDirectory folder;
    private final EmbeddedNode node;

    private ProglogNode(ScratchDirectory folder, EmbeddedNode node) {
        this.folder = folder;
        this.node = node;
    }

    /// Starts a node, and returns when it accepts appends.
    public static ProglogNode start() {
        return start(Map.of());
    }

    /// Starts a node as [#start()] does, with any of the settings `max-log-copies`, `retain-bytes`,
    /// `retain-age`, `segment-bytes`, `acl-model-file`, `acl-policy-file`, `kafka-port`,
    /// `kafka-plaintext` and `kafka-auto-create`.
    public static ProglogNode start(Map<String, String> settings) {
        if (Runtime.version().feature() < JAVA) {
            throw new IllegalStateException(
                    "a node needs Java %s: run the tests with it, or %s".formatted(JAVA, OTHERS));
        }
        ScratchDirectory folder = ScratchDirectory.create();
        try {
            return new ProglogNode(folder, EmbeddedNode.start(folder, settings));
        } catch (IOException failure) {
            folder.close();
            throw new UncheckedIOException(failure.getMessage(), failure);
        } catch (RuntimeException failure) {
            folder.close();
            throw failure;
        } catch (LinkageError clash) {
            folder.close();
            throw new IllegalStateException(
                    ("a node cannot run in this JVM, because the class path has another version of"
                         + " one of its libraries, such as Netty 4.1 in place of 4.2 (%s): %s")
                            .formatted(clash, OTHERS),
                    clash);
        }
    }

    /// The node's address, for `Proglog.connect` and the option `--addr`.
    public String target() {
        return node.target();
    }

    /// The directory with `ca.pem`, and with `root.pem` and `root-key.pem` of a client that has all
    /// permissions.
    public Path certificates() {
        return folder.certificates();
    }

    /// A new client that has all permissions. The caller closes it.
    public Proglog connect() {
        return folder.connect(target());
    }

    /// The `bootstrap.servers` of Kafka's clients. The first call opens a free port for them,
    /// unless the setting `kafka-port` has opened one.
    public synchronized String kafkaAddress() {
        try {
            return node.kafkaAddress();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /// The properties for a `KafkaProducer`, a `KafkaConsumer` or an `Admin`: [#kafkaAddress], and
    /// the TLS settings of a client that has all permissions. The caller may change the map.
    public synchronized Map<String, Object> kafkaProperties() {
        try {
            return node.kafkaProperties();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /// Stops the node and deletes its files.
    @Override
    public synchronized void close() {
        node.close();
        folder.close();
    }
}
