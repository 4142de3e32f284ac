package proglog.kafkasuites.standin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.test.TestCondition;
import org.apache.kafka.test.TestUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The nodes of one test. Thread-safe.
final class Cluster implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final Logger logger = LoggerFactory.getLogger(Cluster.class);
    private static final long POLL_MILLIS = 20;

    private final List<Node> nodes;
    private final Path data;
    private final Clients clients;
    private volatile ApiVersionCollection served = new ApiVersionCollection();
    private boolean hasStarted; // guarded by this

    private Cluster(List<Node> nodes, Path data, Credentials credentials) {
        this.nodes = nodes;
        this.data = data;
        this.clients = new Clients(nodes, credentials);
    }

    static Cluster of(List<KafkaConfig> brokers, Credentials credentials, IntSupplier ports) {
        try {
            Path data = Files.createTempDirectory("cluster");
            List<Node> nodes = new ArrayList<>();
            for (KafkaConfig broker : brokers) {
                nodes.add(new Node(broker, nodes.isEmpty() ? null : nodes.getFirst(), data, ports));
            }
            return new Cluster(List.copyOf(nodes), data, credentials);
        } catch (IOException failure) {
            throw new StartFailure(failure);
        }
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    Node node(int id) {
        return nodes.stream()
                .filter(node -> node.id() == id)
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("there is no broker " + id));
    }

    Clients clients() {
        return clients;
    }

    /// The first call starts all nodes, and returns when each is ready and lists the others.
    synchronized void start() {
        if (hasStarted) {
            return;
        }
        hasStarted = true;
        try {
            for (Node node : nodes) {
                node.start();
            }
            for (Node node : nodes) {
                await(
                        "broker %s is not ready".formatted(node.id()),
                        () ->
                                node.isReady()
                                        && clients.metadata(node).brokers().size() == nodes.size());
            }
            served = clients.apiVersions(nodes.getFirst());
            logger.info("the nodes are ready");
        } catch (IOException | RuntimeException | AssertionError failure) {
            throw new StartFailure(failure);
        }
    }

    /// Starts `node`, also again. It does not wait, since the node may lack a majority.
    void start(Node node) {
        start();
        try {
            node.start();
        } catch (IOException failure) {
            throw new StartFailure(failure);
        }
    }

    /// The latest version of `api` that the nodes serve, if they serve any; otherwise `latest`.
    short latestVersion(ApiKeys api, short latest) {
        var versions = served.find(api.id);
        return versions == null ? latest : (short) Math.min(latest, versions.maxVersion());
    }

    /// Fails with `complaint` unless `condition` comes true in time. An exception counts as false.
    static void await(String complaint, TestCondition condition) {
        try {
            TestUtils.waitForCondition(
                    condition, PATIENCE.toMillis(), POLL_MILLIS, () -> complaint);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(complaint, interrupt);
        }
    }

    @Override
    public void close() {
        clients.close();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            nodes.forEach(node -> threads.execute(node::stop));
        }
        try {
            Utils.delete(data.toFile());
        } catch (IOException failure) {
            // A node that has not stopped in time still writes. The worker's end deletes the rest.
            logger.warn("cannot delete {} yet", data, failure);
        }
        logger.info("the nodes have stopped");
    }
}
