package proglog.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.ChannelCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.FreePorts;
import proglog.security.TlsFiles;
import proglog.v1.Server;

/// Runs the Compose file as documented in its first lines.
@NeedsEngine
@Tag("cluster")
@Tag("minutes")
@Tag("slow")
final class ComposeTest {

    private static final int SOME = 30;
    private static final List<String> NODES = List.of("node-0", "node-1", "node-2");

    @Test
    void survivesTheLossOfANode(@TempDir Path scratch) throws Exception {
        Optional<List<String>> program = Compose.program();
        assumeTrue(
                program.isPresent() || "true".equals(System.getenv("REQUIRE_DOCKER")),
                "needs docker compose, or docker-compose");
        Certificates certificates = Certificates.make(scratch.resolve("certs"), NODES);
        ChannelCredentials root = certificates.root();

        List<Integer> ports = FreePorts.row(2 * NODES.size());
        try (Compose compose =
                Compose.up(
                        program.orElseThrow(),
                        certificates,
                        ports.subList(0, 3),
                        ports.subList(3, 6))) {
            List<NodeEndpoint> endpoints = compose.endpoints(root);
            awaitWhole(compose, endpoints);
            produceWithKafkasClient(ports.get(3), scratch.resolve("certs"));
            assertThat(RoundTrip.inContainer(compose.network(), "proglog:9092", "ink"))
                    .contains("[ink]");
            try (SteadyProducer steadyProducer = SteadyProducer.start(() -> endpoints)) {
                steadyProducer.awaitMore(SOME);

                compose.run("kill", leader(endpoints));

                steadyProducer.awaitMore(SOME);
                compose.run("up", "-d");
                awaitWhole(compose, endpoints);
                steadyProducer.close();
                for (int node = 0; node < NODES.size(); node++) {
                    steadyProducer.verify(NODES.get(node), endpoints.get(node));
                }
            }
        }
    }

    // To every node, and with the codecs whose libraries a node must unpack first. It also
    // prepares the cluster for a client without TLS.
    private static void produceWithKafkasClient(int port, Path certificates) throws Exception {
        TlsFiles root = TlsFiles.in(certificates, "root");
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", "127.0.0.1:" + port);
        settings.put("security.protocol", "SSL");
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", root.authority().toString());
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.certificate.chain", Files.readString(root.certificate()));
        settings.put("ssl.keystore.key", Files.readString(root.key()));
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(
                            List.of(
                                    new NewTopic("codecs", 3, (short) 3),
                                    new NewTopic("orders", 3, (short) 3)))
                    .all()
                    .get();
            admin.createAcls(
                            List.of(
                                    toAnonymous(ResourceType.TOPIC),
                                    toAnonymous(ResourceType.GROUP)))
                    .all()
                    .get();
        }
        List<String> codecs = List.of("zstd", "snappy", "lz4");
        for (int partition = 0; partition < codecs.size(); partition++) {
            settings.put("compression.type", codecs.get(partition));
            try (var producer =
                    new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                assertThat(
                                producer.send(
                                                new ProducerRecord<>(
                                                        "codecs", partition, null, "pen"))
                                        .get()
                                        .offset())
                        .isZero();
            }
        }
    }

    private static AclBinding toAnonymous(ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry(
                        "User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static void awaitWhole(Compose compose, List<NodeEndpoint> endpoints) {
        try {
            Waiting.until("three nodes with a vote")
                    .until(() ->
                            endpoints.stream().allMatch(endpoint -> isWhole(endpoint.servers())));
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "not all three nodes have a vote:\n"
                            + compose.run("logs", "--no-color", "--tail=8"),
                    e);
        }
    }

    private static boolean isWhole(List<Server> servers) {
        return servers.size() == NODES.size() && servers.stream().anyMatch(Server::getIsLeader);
    }

    private static String leader(List<NodeEndpoint> endpoints) {
        return endpoints.getFirst().servers().stream()
                .filter(Server::getIsLeader)
                .findAny()
                .orElseThrow()
                .getId();
    }
}
