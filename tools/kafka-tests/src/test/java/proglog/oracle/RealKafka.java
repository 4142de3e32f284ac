package proglog.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import proglog.Background;
import proglog.FreePorts;
import proglog.clients.LocalCluster;
import proglog.clients.Program;

/// Kafka's broker in a process of its own. Thread-safe.
///
/// Kafka responds to some requests before they have taken effect. The methods `await…` wait for
/// that effect, and rely on the broker having one thread each for sockets and for requests.
final class RealKafka implements AutoCloseable {

    private static final String MARKER = "marker";

    private final Program broker;
    private final int port;
    private long marks; // guarded by this

    private RealKafka(Program broker, int port) {
        this.broker = broker;
        this.port = port;
    }

    static RealKafka start(LocalCluster programs, String classPath, Path directory)
            throws Exception {
        List<Integer> ports = FreePorts.row(2);
        String settings =
                Files.writeString(
                                directory.resolve("server.properties"),
                                settings(ports.get(0), ports.get(1), directory.resolve("kafka")))
                        .toString();
        String id = "b3JhY2xlLW9mLXByb2dsbw";
        programs.start(
                        "",
                        Program.kafka(
                                classPath,
                                "kafka.tools.StorageTool",
                                "format",
                                "-t",
                                id,
                                "-c",
                                settings))
                .result();
        var kafka =
                new RealKafka(
                        programs.start("", Program.kafka(classPath, "kafka.Kafka", settings)),
                        ports.get(0));
        try {
            kafka.broker.await(kafka::createMarker);
            return kafka;
        } catch (Exception | AssertionError failure) {
            kafka.close();
            throw failure;
        }
    }

    // Besides the addresses, the settings fit one broker, save time, and keep the background tasks
    // from deleting records in the middle of a story. Neither broker creates topics on first use,
    // or changes the protocol of a group that has members.
    private static String settings(int port, int controllerPort, Path directory) {
        return """
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@127.0.0.1:%2$s
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
        log.dirs=%3$s
        auto.create.topics.enable=false
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        offsets.retention.check.interval.ms=86400000
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        transaction.state.log.num.partitions=1
        transaction.abort.timed.out.transaction.cleanup.interval.ms=200
        num.network.threads=1
        num.io.threads=1
        controller.quorum.append.linger.ms=0
        group.initial.rebalance.delay.ms=0
        group.consumer.assignment.interval.ms=0
        group.consumer.assignor.offload.enable=false
        broker.session.timeout.ms=600000
        log.initial.task.delay.ms=86400000
        log.cleaner.backoff.ms=86400000
            log.roll.ms=9223372036854775807
        """
                .formatted(port, controllerPort, directory);
    }

    private boolean createMarker() {
        var request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics()
                .add(
                        new CreatableTopic()
                                .setName(MARKER)
                                .setNumPartitions(1)
                                .setReplicationFactor((short) 1));
        try (Connection connection = Connection.open(port, "test")) {
            return Facts.isSuccess(connection.call(request, 7));
        } catch (UncheckedIOException _) { // the broker does not listen yet
            return false;
        }
    }

    int port() {
        return port;
    }

    /// Waits until the broker has applied all that its controller has acknowledged. The broker
    /// shows a change before it applies it, but has finished that when it shows a later change.
    void awaitMetadata(Connection connection) {
        for (int round = 0; round < 2; round++) {
            long mark = mark(connection);
            Background.until(() -> shownMark(connection) >= mark);
        }
    }

    private synchronized long mark(Connection connection) {
        var resource =
                new AlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(TopicSteps.TOPIC)
                        .setResourceName(MARKER);
        resource.configs()
                .add(
                        new AlterConfigsRequestData.AlterableConfig()
                                .setName("segment.jitter.ms")
                                .setValue(String.valueOf(++marks)));
        var request = new AlterConfigsRequestData();
        request.resources().add(resource);
        assertThat(connection.call(request, 2)).matches(Facts::isSuccess);
        return marks;
    }

    private static long shownMark(Connection connection) {
        var resource =
                new DescribeConfigsResource()
                        .setResourceType(TopicSteps.TOPIC)
                        .setResourceName(MARKER)
                        .setConfigurationKeys(List.of("segment.jitter.ms"));
        var response =
                (DescribeConfigsResponseData)
                        connection.call(
                                new DescribeConfigsRequestData().setResources(List.of(resource)),
                                4);
        return response.results().getFirst().configs().stream()
                .mapToLong(setting -> Long.parseLong(setting.value()))
                .sum();
    }

    /// Waits until the coordinator has handled the requests sent so far on any connection, and has
    /// sent the responses that are due. The first round trip ends after those requests were read,
    /// the second after their writes were committed, and the third after their responses were sent.
    void awaitGroups(Connection connection) {
        var _ = connection.versions();
        var _ =
                connection.call(
                        new OffsetFetchRequestData().setGroupId(MARKER).setRequireStable(true), 7);
        var _ = connection.versions();
    }

    @Override
    public void close() {
        broker.close();
    }
}
