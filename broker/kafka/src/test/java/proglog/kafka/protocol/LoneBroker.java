package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import proglog.Deadline;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.ReplicatedLogConfig;
import proglog.consensus.jraft.JRaftGroups;
import proglog.grpc.Parts;
import proglog.kafka.network.Arrival;
import proglog.kafka.network.ArrivalTest;
import proglog.kafka.network.KafkaListener;
import proglog.observability.Telemetry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.MutualTls;
import proglog.security.Subject;
import proglog.security.TlsFiles;
import proglog.security.cli.CertsCommand;
import proglog.topics.MetadataCache;
import proglog.topics.TopicServer;
import proglog.topics.Topics;
import proglog.topics.partition.Partition;
import proglog.topics.v1.ListenerReport;
import proglog.topics.v1.PartitionEntry;

/// Real topics on one node, without peers, discovery or Kafka's port.
public record LoneBroker(Topics topics, TopicIds ids, Parts parts) implements AutoCloseable {

    /// Permits each subject the one action that it is named after.
    public static final Authorizer ACL =
            new Authorizer() {
                @Override
                public boolean permits(Subject subject, String object, Action action) {
                    return subject.equals(new Subject(action.policyName()));
                }

                @Override
                public long generation() {
                    return 0;
                }
            };

    /// A client's, by a listener that has no socket.
    public static final Arrival ARRIVAL = ArrivalTest.by("SSL", "SSL");

    public static LoneBroker start(Path directory) throws IOException {
        Parts parts = new Parts();
        assertThat(CertsCommand.commandLine().execute("--dir", directory.toString())).isZero();
        var tls = parts.add(MutualTls.open(TlsFiles.in(directory, "peer")), MutualTls::close);
        var network = parts.add(PeerNetwork.open(tls, "test"), PeerNetwork::close);
        network.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        String address = "127.0.0.1:" + network.address().getPort();
        ClusterNode self = new ClusterNode("a", address, address);
        var config =
                ConsensusConfig.of(self, directory.resolve("data")).withFounders(List.of(self));
        var group = parts.add(network.group("default"), PeerNetwork::close);
        TopicServer logs = new TopicServer();
        var log =
                ReplicatedLog.join(
                        logs.around(new JRaftGroups(config).engine(config, group)),
                        group,
                        ReplicatedLogConfig.of(self, config.directory()));
        parts.add(log, ReplicatedLog::close);
        parts.add(logs, TopicServer::close);
        var _ = log.consensus().awaitLeader(Limits.PATIENCE);
        var _ = logs.start(log, network, config, 64, ACL, Telemetry.off());
        logs.topics()
                .metadata()
                .announce(
                        List.of(
                                ListenerReport.newBuilder()
                                        .setName(KafkaListener.OF_KAFKA_PORT)
                                        .setProtocol("SSL_OR_SASL_SSL")
                                        .setAddress(address)
                                        .build()));
        await(logs.topics().metadata()::seemsCurrent);
        return new LoneBroker(logs.topics(), new TopicIds(logs.topics().metadata()), parts);
    }

    public MetadataCache metadata() {
        return topics.metadata();
    }

    public static Deadline deadline() {
        return Deadline.after(Limits.PATIENCE);
    }

    public static void await(BooleanSupplier condition) {
        assertThat(deadline().poll(Duration.ofMillis(2), condition)).isTrue();
    }

    /// Creates a topic with one partition, and returns that partition.
    public Partition create(String topic, Map<String, String> settings) {
        return topics.replicas().led(create(topic, 1, settings)).orElseThrow();
    }

    /// Creates a topic, waits for its leaders, and returns its first partition.
    public PartitionEntry create(String topic, int partitions, Map<String, String> settings) {
        return topics.admin()
                .batch(false, Deadline.never(), Optional.of(deadline()))
                .create(topic, 0, partitions, settings, List.of())
                .get()
                .getFirst();
    }

    public void delete(String topic) {
        var _ =
                topics.admin()
                        .batch(false)
                        .delete(topics.metadata().partitions(topic).getFirst())
                        .get();
    }

    @Override
    public void close() {
        parts.close();
    }
}
