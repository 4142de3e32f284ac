package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.loadbalance.Proglog;
import proglog.named.v1.AccessGrpc;
import proglog.named.v1.ChangeRulesRequest;
import proglog.named.v1.ChangeUserRequest;
import proglog.named.v1.ChangeUserRequest.Step;
import proglog.named.v1.ListAccessRequest;
import proglog.named.v1.ListAccessResponse;
import proglog.named.v1.RuleLine;

/// Users and rules that the cluster stores, as Kafka's clients change and use them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StoredAccessTest {

    private static final String SHA_512 = "SCRAM-SHA-512";

    private TestAgents agents;
    private TestKafka kafka;
    private Admin root;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, List.of("a"));
        agents.start("a");
        Background.until(() -> agents.isReady("a"));
        root = kafka.admin("root");
    }

    @AfterAll
    void stop() {
        root.close();
        agents.close();
    }

    private KafkaProducer<String, String> producer(String user, String password)
            throws IOException {
        return new KafkaProducer<>(
                kafka.withPassword(SHA_512, user, password),
                new StringSerializer(),
                new StringSerializer());
    }

    private void logIn(String mechanism, String user, String password) throws Exception {
        try (Admin client = Admin.create(kafka.withPassword(mechanism, user, password))) {
            assertThat(client.describeCluster().nodes().get()).isNotEmpty();
        }
    }

    private void upsert(String user, String password) throws Exception {
        var form = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);
        root.alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion(user, form, password)))
                .all()
                .get();
    }

    private boolean change(String user, Step step, String password) throws IOException {
        try (Proglog client = agents.connect("root")) {
            return AccessGrpc.newBlockingStub(client.channel())
                    .changeUser(
                            ChangeUserRequest.newBuilder()
                                    .setName(user)
                                    .setStep(step)
                                    .setPassword(password)
                                    .build())
                    .getHasChanged();
        }
    }

    private static AclBinding allow(String user, String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void aTeamGetsExactlyTheOperationsOfItsBindings() throws Exception {
        upsert("team", "pencil");
        AclBinding write = allow("CN=team", "orders", AclOperation.WRITE);
        root.createAcls(List.of(write, allow("team", "orders", AclOperation.CREATE))).all().get();
        assertThat(root.describeAcls(write.toFilter()).values().get()).containsExactly(write);
        assertThat(root.describeClientQuotas(ClientQuotaFilter.all()).entities().get()).isEmpty();
        logIn("PLAIN", "team", "pencil");

        try (Admin team = Admin.create(kafka.withPassword(SHA_512, "team", "pencil"));
                var producer = producer("team", "pencil")) {
            team.createTopics(List.of(TestKafka.topic("orders", 1))).all().get();
            producer.send(new ProducerRecord<>("orders", "x")).get();
            assertThatThrownBy(team.deleteTopics(List.of("orders")).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(team.createAcls(List.of(write)).all()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);

            assertThat(root.deleteAcls(List.of(write.toFilter())).all().get())
                    .containsExactly(write);
            assertThatThrownBy(producer.send(new ProducerRecord<>("orders", "y"))::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        root.alterUserScramCredentials(
                        List.of(
                                new UserScramCredentialDeletion(
                                        "team", ScramMechanism.SCRAM_SHA_512)))
                .all()
                .get();
        assertThatThrownBy(() -> logIn(SHA_512, "team", "pencil"))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void rejectsEachBindingThatItCannotHonour() throws Exception {
        AclBinding sound = allow("some", "some", AclOperation.READ);
        List<AclBinding> others =
                List.of(
                        new AclBinding(
                                sound.pattern(),
                                new AccessControlEntry(
                                        "User:some",
                                        "*",
                                        AclOperation.READ,
                                        AclPermissionType.DENY)),
                        new AclBinding(
                                sound.pattern(),
                                new AccessControlEntry(
                                        "User:some",
                                        "127.0.0.1",
                                        AclOperation.READ,
                                        AclPermissionType.ALLOW)),
                        new AclBinding(
                                sound.pattern(),
                                new AccessControlEntry(
                                        "Group:some",
                                        "*",
                                        AclOperation.READ,
                                        AclPermissionType.ALLOW)),
                        allow("CN=some,O=shop", "some", AclOperation.READ),
                        allow("some", "some", AclOperation.CLUSTER_ACTION),
                        new AclBinding(
                                new ResourcePattern(
                                        ResourceType.DELEGATION_TOKEN, "some", PatternType.LITERAL),
                                sound.entry()));

        var results =
                root.createAcls(Stream.concat(Stream.of(sound), others.stream()).toList()).values();

        assertThat(Objects.requireNonNull(results.get(sound)).get()).isNull();
        assertThat(others)
                .allSatisfy(one ->
                        assertThatThrownBy(Objects.requireNonNull(results.get(one))::get)
                                .hasCauseInstanceOf(InvalidRequestException.class));
        assertThatThrownBy(
                        root.deleteAcls(List.of(allow("root", "*", AclOperation.READ).toFilter()))
                                        .all()
                                ::get)
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void rotatesAPasswordWithoutAFailedSend() throws Exception {
        upsert("shop", "old");
        root.createTopics(List.of(TestKafka.topic("shop", 1))).all().get();
        root.createAcls(List.of(allow("shop", "shop", AclOperation.WRITE))).all().get();
        AtomicBoolean isDone = new AtomicBoolean();
        AtomicInteger sent = new AtomicInteger();
        try (var before = producer("shop", "old")) {
            AtomicReference<KafkaProducer<String, String>> used = new AtomicReference<>(before);
            try (var sending =
                    Background.start(() -> {
                        while (!isDone.get()) {
                            Objects.requireNonNull(used.get())
                                    .send(new ProducerRecord<>("shop", "x"))
                                    .get();
                            sent.incrementAndGet();
                        }
                        return sent.get();
                    })) {
                awaitMore(sent);
                assertThat(change("shop", Step.STEP_ROTATE, "new")).isTrue();
                logIn(SHA_512, "shop", "old");
                logIn("PLAIN", "shop", "old");
                try (var after = producer("shop", "new")) {
                    used.set(after);
                    awaitMore(sent);
                    assertThat(change("shop", Step.STEP_RETIRE, "")).isTrue();
                    assertThat(change("shop", Step.STEP_REPLACE, "new")).isFalse();
                    assertThatThrownBy(() -> logIn(SHA_512, "shop", "old"))
                            .hasCauseInstanceOf(SaslAuthenticationException.class);
                    awaitMore(sent);
                    isDone.set(true);
                    assertThat(sending.result()).isPositive();
                }
            }
        }
        logIn("SCRAM-SHA-256", "shop", "new");
    }

    private static void awaitMore(AtomicInteger sent) {
        int before = sent.get();
        Background.until(() -> sent.get() > before + 2);
    }

    @Test
    void aBackupWithHashesNeedsThePermissionOfItsOwn() throws Exception {
        upsert("kept", "pencil");
        try (Proglog admin = agents.connect("root");
                Proglog reader = agents.connect("nobody")) {
            var rules = AccessGrpc.newBlockingStub(admin.channel());
            var _ =
                    rules.changeRules(
                            grant("*", "consume")
                                    .addAllRules(grant("logs/*", "all").getRulesList())
                                    .addAllRules(grant("groups/*", "all").getRulesList())
                                    .build());
            assertThatThrownBy(
                            () -> Backup.write(reader.channel(), OutputStream.nullOutputStream()))
                    .hasMessageContaining("hashes of passwords");

            var _ = rules.changeRules(grant("logs/cluster:access", "manage").build());
            assertThat(Backup.write(reader.channel(), OutputStream.nullOutputStream()))
                    .isNotEmpty();
        }
    }

    @Test
    @Tag("slow")
    void aNewNodeHasThemAndARestartedNodeDeniesNoClientBeforeItHasCaughtUp(@TempDir Path folder)
            throws Exception {
        try (TestAgents two = TestAgents.in(folder)) {
            TestKafka both = new TestKafka(two, List.of("a", "b"));
            two.start("a");
            Background.until(() -> two.isReady("a"));
            try (Proglog admin = two.connect("root")) {
                var calls = AccessGrpc.newBlockingStub(admin.channel());
                var _ = calls.changeRules(grant("*", "inspect").build());
                var _ =
                        calls.changeUser(
                                ChangeUserRequest.newBuilder()
                                        .setName("app")
                                        .setStep(Step.STEP_ADD)
                                        .setPassword("pencil")
                                        .build());
            }
            two.start("b");
            Background.until(() -> two.isReady("b"));
            assertThat(list(two, "b").getUsersList()).hasSize(1);
            var handshake = new SaslHandshakeRequestData().setMechanism("PLAIN");
            try (RawKafka client = both.raw("b", Optional.empty())) {
                assertThat(client.call(handshake, 1).errorCounts()).containsOnlyKeys(Errors.NONE);
            }

            two.stop("b");
            two.stop("a");
            two.launch("b");
            assertThatThrownBy(() -> list(two, "b"))
                    .hasMessageStartingWith("UNAVAILABLE")
                    .hasMessageContaining("has not loaded the cluster's rules");
            try (RawKafka client = both.raw("b", Optional.empty())) {
                assertThatThrownBy(() -> client.call(handshake, 1)).isInstanceOf(IOException.class);
            }
        }
    }

    private static ListAccessResponse list(TestAgents cluster, String node) throws IOException {
        ManagedChannel channel =
                Grpc.newChannelBuilder(
                                "127.0.0.1:" + cluster.agent(node).rpcAddress().getPort(),
                                cluster.credentials("nobody"))
                        .build();
        try {
            return AccessGrpc.newBlockingStub(channel)
                    .listAccess(ListAccessRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }

    private static ChangeRulesRequest.Builder grant(String object, String action) {
        return ChangeRulesRequest.newBuilder()
                .addRules(
                        RuleLine.newBuilder()
                                .setPrincipal("nobody")
                                .setObject(object)
                                .setAction(action));
    }
}
