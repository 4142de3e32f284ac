package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.FreePorts;
import proglog.LoggedLines;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.ListLogsRequest;
import proglog.logs.v1.LogsGrpc;

/// The nodes `a` and `b` have a listener for each protocol. The node `c` still has `kafka-port` in
/// place of the first one, and lacks `SASL_SSL`. Unlike `a`, the nodes `b` and `c` admit TLS 1.2,
/// and clients without a certificate. The tests with an order come before the first user and the
/// first rule.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KafkaListenersTest {

    private static final String PASSWORD = "correct-horse";
    private static final String INSIDE = "INSIDE";

    private final Map<String, Integer> ports = new HashMap<>(); // by node and listener
    private final Map<String, Integer> ids = new HashMap<>(); // by node
    private TestAgents agents;
    private TestKafka kafka;
    private Admin root;
    private boolean hasUser;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = TestAgents.in(folder);
        listen("a", "SSL", INSIDE, "SASL_PLAINTEXT", "SASL_SSL");
        listen("b", INSIDE, "SSL", "SASL_SSL", "SASL_PLAINTEXT");
        listen("c", INSIDE, "SASL_PLAINTEXT");
        kafka = new TestKafka(agents, List.of("c"));
        ports.put("c SSL", kafka.port("c"));
        for (String node : List.of("b", "c")) {
            agents.settings(node).put(Setting.KAFKA_SSL_CLIENT_AUTH, "requested");
            agents.settings(node).put(Setting.KAFKA_SSL_ENABLED_PROTOCOLS, "TLSv1.2,TLSv1.3");
        }
        agents.startThree();
        root = Admin.create(settings("SSL"));
        Background.until(() ->
                root.describeCluster()
                                .nodes()
                                .toCompletionStage()
                                .toCompletableFuture()
                                .join()
                                .size()
                        == 3);
        for (Node broker : root.describeCluster().nodes().get()) {
            Stream.of("a", "b", "c")
                    .filter(node -> port(node, "SSL") == broker.port())
                    .forEach(node -> ids.put(node, broker.id()));
        }
        root.createTopics(
                        List.of(
                                new NewTopic(
                                        "spread",
                                        Map.of(
                                                0,
                                                ids("a", "b", "c"),
                                                1,
                                                ids("b", "c", "a"),
                                                2,
                                                ids("c", "a", "b")))))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    private void listen(String node, String... listeners) {
        Stream.of(listeners).forEach(name -> ports.put(node + " " + name, FreePorts.any()));
        Map<Setting, String> settings = agents.settings(node);
        settings.put(
                Setting.KAFKA_LISTENERS,
                Stream.of(listeners)
                        .map(name -> name + "://:" + port(node, name))
                        .collect(Collectors.joining(",")));
        settings.put(
                Setting.KAFKA_ADVERTISED_LISTENERS, "INSIDE://localhost:" + port(node, INSIDE));
        settings.put(Setting.KAFKA_PROTOCOL_MAP, "INSIDE:PLAINTEXT");
    }

    private int port(String node, String listener) {
        return Objects.requireNonNull(ports.get(node + " " + listener));
    }

    private List<Integer> ids(String... nodes) {
        return Stream.of(nodes).map(ids::get).toList();
    }

    // A client of `listener` that knows only the node a. It is root, unless it is anonymous.
    private Map<String, Object> settings(String listener) throws IOException {
        return settings(listener, "SCRAM-SHA-512", PASSWORD);
    }

    private Map<String, Object> settings(String listener, String mechanism, String password)
            throws IOException {
        Map<String, Object> all =
                listener.startsWith("SASL")
                        ? kafka.withPassword(mechanism, "root", password)
                        : kafka.settings("root");
        all.put("security.protocol", listener.equals(INSIDE) ? "PLAINTEXT" : listener);
        all.put("bootstrap.servers", "127.0.0.1:" + port("a", listener));
        return all;
    }

    private RawKafka plain(String node, String listener) throws IOException {
        return new RawKafka(new Socket(InetAddress.getLoopbackAddress(), port(node, listener)));
    }

    private RawKafka encrypted(String node, String listener, Optional<String> user)
            throws Exception {
        return new RawKafka(
                PemClient.context(agents.certificates(), user)
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), port(node, listener)));
    }

    private static MetadataResponseData metadata(RawKafka client, int version) throws IOException {
        var request = new MetadataRequest.Builder(List.of("spread"), false).build((short) version);
        return (MetadataResponseData) client.call(request.data(), version).data();
    }

    private static AclBinding allToAnonymous(ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry(
                        "User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static UserScramCredentialUpsertion user(String name) {
        return new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD);
    }

    private void addRootAsUser() throws Exception {
        if (!hasUser) {
            root.alterUserScramCredentials(List.of(user("root"))).all().get();
            hasUser = true;
        }
    }

    @Order(1)
    @ParameterizedTest
    @CsvSource({
        "SASL_PLAINTEXT, PLAIN",
        "SASL_PLAINTEXT, SCRAM-SHA-256",
        "SASL_SSL, SCRAM-SHA-512"
    })
    void aLogInFailsWhileTheClusterHasNoUser(String listener, String mechanism) throws Exception {
        try (Admin client = Admin.create(settings(listener, mechanism, PASSWORD))) {
            assertThatThrownBy(() -> client.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Order(2)
    @Test
    void aSaslListenerServesNobodyWithoutALogInNotEvenWithACertificate() throws Exception {
        try (RawKafka stranger = plain("a", "SASL_PLAINTEXT");
                RawKafka certified = encrypted("a", "SASL_SSL", Optional.of("root"))) {
            assertThatIOException().isThrownBy(() -> metadata(stranger, 12));
            assertThatIOException().isThrownBy(() -> metadata(certified, 12));
        }
    }

    @Order(3)
    @Test
    void anAnonymousClientMayDoWhatTheAclSaysAndNoMore() throws Exception {
        try (Admin anonymous = Admin.create(settings(INSIDE))) {
            assertThatThrownBy(
                            () -> anonymous.describeTopics(List.of("spread")).allTopicNames().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);

            List<AclBinding> open =
                    Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                            .map(KafkaListenersTest::allToAnonymous)
                            .toList();
            root.createAcls(open).all().get();

            writeAndRead(INSIDE);
            assertThatThrownBy(() -> anonymous.createAcls(open).all().get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThatThrownBy(() ->
                            anonymous.alterUserScramCredentials(List.of(user("eve"))).all().get())
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    // On all partitions, and so on all nodes, in a transaction and as a member of a group.
    private void writeAndRead(String listener) throws Exception {
        Map<String, Object> writing = settings(listener);
        writing.put("transactional.id", listener);
        try (var producer =
                new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                var _ = producer.send(new ProducerRecord<>("spread", partition, "key", listener));
            }
            producer.commitTransaction();
        }
        Map<String, Object> reading = settings(listener);
        reading.putAll(
                Map.of(
                        "group.id",
                        listener,
                        "group.protocol",
                        "consumer",
                        "auto.offset.reset",
                        "earliest",
                        "fetch.max.wait.ms",
                        10));
        try (var consumer =
                new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("spread"));
            Stream<Integer> partitions =
                    Stream.generate(() -> TestKafka.take(consumer, 1))
                            .flatMap(List::stream)
                            .filter(one -> one.value().equals(listener))
                            .map(ConsumerRecord::partition)
                            .limit(3);
            assertThat(partitions).containsExactlyInAnyOrder(0, 1, 2);
        }
    }

    @Test
    void aPasswordWorksWithoutTls() throws Exception {
        addRootAsUser();

        writeAndRead("SASL_PLAINTEXT");
        try (Admin guesser = Admin.create(settings("SASL_PLAINTEXT", "PLAIN", "wrong"))) {
            assertThatThrownBy(() -> guesser.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void anSslListenerTakesNoPasswordInPlaceOfACertificate() throws Exception {
        addRootAsUser();

        assertRejected(
                () -> encrypted("a", "SSL", Optional.empty()),
                "it presented no certificate; to admit such clients as User:ANONYMOUS, set"
                        + " kafka-ssl-client-auth to requested");
    }

    private static void assertRejected(Callable<RawKafka> connect, String line) {
        try (LoggedLines logged = LoggedLines.of("proglog.security.HandshakeFailures")) {
            assertThatIOException()
                    .isThrownBy(() -> {
                        try (RawKafka client = connect.call()) {
                            var _ = metadata(client, 12);
                        }
                    });
            Background.until(() -> logged.lines().stream().anyMatch(one -> one.contains(line)));
        }
    }

    private static Errors errorOfListingAcls(RawKafka client) throws IOException {
        var all = new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data();
        return Errors.forCode(((DescribeAclsResponseData) client.call(all, 3).data()).errorCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "c"})
    void whereACertificateIsOnlyRequestedAClientWithoutOneIsAnonymous(String node)
            throws Exception {
        addRootAsUser();
        root.createAcls(List.of(allToAnonymous(ResourceType.TOPIC))).all().get();

        try (RawKafka anonymous = encrypted(node, "SSL", Optional.empty());
                RawKafka nobody = encrypted(node, "SSL", Optional.of("nobody"));
                RawKafka certified = encrypted(node, "SSL", Optional.of("root"))) {
            assertThat(errorOfTopic(anonymous)).isEqualTo(Errors.NONE);
            assertThat(errorOfTopic(nobody)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
            assertThat(errorOfListingAcls(anonymous))
                    .isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(errorOfListingAcls(certified)).isEqualTo(Errors.NONE);
        }
    }

    private static Errors errorOfTopic(RawKafka client) throws IOException {
        return Errors.forCode(metadata(client, 12).topics().find("spread").errorCode());
    }

    @Test
    void aSaslListenerStillDemandsALogInWhereACertificateIsOnlyRequested() throws Exception {
        try (RawKafka client = encrypted("b", "SASL_SSL", Optional.empty())) {
            assertThatIOException().isThrownBy(() -> metadata(client, 12));
        }
    }

    private SSLSocket withTls12(SSLContext tls, String node) throws IOException {
        var socket =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(InetAddress.getLoopbackAddress(), port(node, "SSL"));
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        return socket;
    }

    @Test
    void tls12IsRejectedUnlessItIsEnabled() throws Exception {
        SSLContext tls = PemClient.context(agents.certificates(), Optional.of("root"));

        assertRejected(
                () -> new RawKafka(withTls12(tls, "a")),
                "it does not offer TLS 1.3; to admit a client with TLSv1.2, add TLSv1.2 to"
                        + " kafka-ssl-enabled-protocols");
    }

    @Test
    void tls12NeitherResumesNorRenegotiatesASession() throws Exception {
        SSLContext tls = PemClient.context(agents.certificates(), Optional.of("root"));
        SSLSocket first = withTls12(tls, "b");
        SSLSocket second = withTls12(tls, "b");

        try (RawKafka earlier = new RawKafka(first);
                RawKafka later = new RawKafka(second)) {
            assertThat(errorOfListingAcls(earlier)).isEqualTo(Errors.NONE);
            assertThat(errorOfListingAcls(later)).isEqualTo(Errors.NONE);
            assertThat(second.getSession().getId()).isNotEqualTo(first.getSession().getId());
            assertThat(second.getSession().getCreationTime())
                    .isGreaterThan(first.getSession().getCreationTime());

            assertThatIOException()
                    .isThrownBy(() -> {
                        second.startHandshake();
                        var _ = errorOfListingAcls(later);
                    });
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"directory | CN=root,CN=Users,DC=corp", "unnamed | UID=billing,DC=corp"})
    void aCertificateIsItsDistinguishedNameOnEveryPort(String file, String name) throws Exception {
        new OtherCertificates(agents.certificates()).client(file, name);

        try (RawKafka client = encrypted("a", "SSL", Optional.of(file));
                Proglog own = agents.connect(file)) {
            assertThat(errorOfTopic(client)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);

            var topic = new ResourcePattern(ResourceType.TOPIC, "spread", PatternType.LITERAL);
            var reading =
                    new AccessControlEntry(
                            "User:" + name, "*", AclOperation.READ, AclPermissionType.ALLOW);
            root.createAcls(List.of(new AclBinding(topic, reading))).all().get();

            assertThat(errorOfTopic(client)).isEqualTo(Errors.NONE);
            assertThat(errorOfListingAcls(client)).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(
                            LogsGrpc.newBlockingStub(own.channel())
                                    .listLogs(ListLogsRequest.getDefaultInstance())
                                    .getLogsList())
                    .hasSize(3);
        }
    }

    @Test
    void aListenerWithoutSaslRejectsALogInAtOnce() throws Exception {
        Map<String, Object> settings = settings("SASL_PLAINTEXT");
        settings.put("bootstrap.servers", "127.0.0.1:" + port("a", INSIDE));

        try (Admin client = Admin.create(settings)) {
            assertThatThrownBy(() -> client.listTopics().names().get())
                    .hasCauseInstanceOf(IllegalSaslStateException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({"INSIDE, localhost, a b c", "SSL, 127.0.0.1, a b c", "SASL_SSL, 127.0.0.1, a b"})
    void aClientLearnsTheAddressesOfItsListener(String listener, String host, String nodes)
            throws Exception {
        addRootAsUser();

        try (Admin client = Admin.create(settings(listener))) {
            assertThat(client.describeCluster().nodes().get())
                    .map(broker -> broker.host() + ":" + broker.port())
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.of(nodes.split(" "))
                                    .map(node -> host + ":" + port(node, listener))
                                    .toList());
        }
    }

    @Test
    void theCoordinatorHasTheAddressOfTheListener() throws Exception {
        root.createAcls(List.of(allToAnonymous(ResourceType.GROUP))).all().get();

        for (String node : List.of("a", "b", "c")) {
            try (RawKafka client = plain(node, INSIDE)) {
                var found =
                        (FindCoordinatorResponseData)
                                client.call(new FindCoordinatorRequestData().setKey("g"), 3).data();

                assertThat(found.host()).isEqualTo("localhost");
                assertThat(found.port())
                        .isIn(port("a", INSIDE), port("b", INSIDE), port("c", INSIDE));
            }
        }
    }

    @Test
    void theQuorumAndTheBrokersSettingsNameTheListeners() throws Exception {
        assertThat(root.describeMetadataQuorum().quorumInfo().get().nodes().values())
                .flatMap(node -> node.endpoints())
                .map(endpoint -> endpoint.port())
                .containsExactlyInAnyOrder(port("a", "SSL"), port("b", "SSL"), port("c", "SSL"));

        var broker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(ids.get("c")));
        Config settings = root.describeConfigs(List.of(broker)).all().get().get(broker);
        assertThat(Objects.requireNonNull(settings).get("advertised.listeners").value())
                .isEqualTo(
                        "KAFKA_PORT://127.0.0.1:%s,INSIDE://localhost:%s,SASL_PLAINTEXT://127.0.0.1:%s",
                        port("c", "SSL"), port("c", INSIDE), port("c", "SASL_PLAINTEXT"));
    }

    @Test
    void theClientsOfKafkaPortAreToldTheFirstListenerWithTls() throws Exception {
        try (RawKafka client = kafka.raw("c", Optional.of("root"))) {
            assertThat(metadata(client, 12).brokers())
                    .map(MetadataResponseBroker::port)
                    .containsExactlyInAnyOrder(
                            port("a", "SSL"), port("b", "SSL"), port("c", "SSL"));
        }
    }

    @ParameterizedTest
    @CsvSource({"12, LISTENER_NOT_FOUND", "5, LEADER_NOT_AVAILABLE"})
    void aLeaderThatLacksTheListenerIsNotFound(int version, Errors error) throws Exception {
        addRootAsUser();

        try (RawKafka client = encrypted("a", "SASL_SSL", Optional.empty())) {
            var _ = client.call(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
            var _ =
                    client.call(
                            new SaslAuthenticateRequestData()
                                    .setAuthBytes(
                                            ("\0root\0" + PASSWORD)
                                                    .getBytes(StandardCharsets.UTF_8)),
                            2);
            Background.until(() -> ledByC(client, version).errorCode() == error.code());

            MetadataResponsePartition partition = ledByC(client, version);
            assertThat(partition.leaderId()).isEqualTo(-1);
            assertThat(partition.offlineReplicas()).isEqualTo(ids("c"));
        }
    }

    private static MetadataResponsePartition ledByC(RawKafka client, int version) {
        try {
            return metadata(client, version).topics().find("spread").partitions().get(2);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void everyNodeReportsWhatIsUnencryptedAndWhoLacksAListener() {
        for (String node : List.of("a", "b", "c")) {
            assertThat(agents.admin(node, "/console/notes").body())
                    .contains(
                            "kafka-listeners is INSIDE:PLAINTEXT,SASL_PLAINTEXT on c, but"
                                    + " INSIDE:PLAINTEXT,SASL_PLAINTEXT,SASL_SSL,SSL on a, b",
                            "[\"INSIDE://localhost:%s (PLAINTEXT)\",\"SASL_PLAINTEXT://127.0.0.1:%s\"]"
                                    .formatted(port("b", INSIDE), port("b", "SASL_PLAINTEXT")),
                            "kafka-ssl-client-auth is required on a, but requested on b, c")
                    .doesNotContain("unreachable");
        }
    }
}
