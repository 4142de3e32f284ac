package proglog.kafkasuites.standin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import kafka.server.KafkaConfig;
import org.jspecify.annotations.Nullable;

/// The cluster of the test that this JVM is running. It is static, because the [Hooks] are.
public final class Stage {

    /// Why a test is skipped that differs from another only in where Kafka's controller runs.
    public static final String DUPLICATE = "a node has no separate controller";

    private static final AtomicReference<Credentials> CREDENTIALS = new AtomicReference<>();
    private static final AtomicReference<@Nullable Cluster> CLUSTER = new AtomicReference<>();

    private static final AtomicBoolean HAS_ONE_NODE = new AtomicBoolean();

    // The JVM has a network namespace of its own. Ports are used in turn, so that a client which
    // a failed test has left behind does not reach the nodes of the next tests.
    private static final AtomicInteger PORTS_USED = new AtomicInteger();
    private static final int FIRST_PORT = 10_000;
    private static final int PORTS = 22_000;

    private Stage() {}

    /// Creates the files that all nodes of this JVM share, in the working directory.
    public static void prepare(Path suppliedAcl) throws IOException {
        CREDENTIALS.set(Credentials.create(Path.of("").toAbsolutePath(), suppliedAcl));
    }

    /// Says whether the next tests with `@ClusterTest` get one node, however many they ask for.
    public static void limitToOneNode(boolean isLimited) {
        HAS_ONE_NODE.set(isLimited);
    }

    /// How many nodes or replicas a test gets that asks for `wanted`.
    static int granted(int wanted) {
        return HAS_ONE_NODE.get() ? Math.min(wanted, 1) : wanted;
    }

    /// The cluster of this test. The first call makes it, with a stopped node for each broker.
    static Cluster cluster(List<KafkaConfig> brokers) {
        if (CLUSTER.get() == null) {
            Credentials credentials = Objects.requireNonNull(CREDENTIALS.get());
            CLUSTER.set(Cluster.of(brokers, credentials, Stage::nextPort));
        }
        return cluster();
    }

    static Cluster cluster() {
        return clusterIfAny().orElseThrow(() -> new IllegalStateException("the test has no nodes"));
    }

    static Optional<Cluster> clusterIfAny() {
        return Optional.ofNullable(CLUSTER.get());
    }

    private static int nextPort() {
        return FIRST_PORT + PORTS_USED.getAndIncrement() % PORTS;
    }

    /// Stops the nodes of the test that has ended, and deletes their data.
    public static void clear() {
        Optional.ofNullable(CLUSTER.getAndSet(null)).ifPresent(Cluster::close);
    }
}
