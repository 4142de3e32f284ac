package proglog.agent;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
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
import org.apache.kafka.common.resource.ResourcePatternFilter;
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
import proglog.security.cli.CertsCommand;
import proglog.topics.v1.AccessGrpc;
import proglog.topics.v1.ChangeRulesRequest;
import proglog.topics.v1.ChangeUserRequest;
import proglog.topics.v1.ChangeUserRequest.Step;
import proglog.topics.v1.ListAccessRequest;
import proglog.topics.v1.ListAccessResponse;
import proglog.topics.v1.RuleLine;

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
        agents.settings("a").put(Setting.KAFKA_AUTO_CREATE, "1");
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

    private static AclBinding binding(
            ResourceType type,
            String name,
            String principal,
            String host,
            AclOperation operation,
            AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, host, operation, permission));
    }

    private static AclBinding deny(String user, String topic, String host) {
        return binding(TOPIC, topic, "User:" + user, host, AclOperation.READ, DENY);
    }

    private Admin admin(String user) throws Exception {
        upsert(user, "pencil");
        return Admin.create(kafka.withPassword(SHA_512, user, "pencil"));
    }

    private void store(AclBinding... bindings) throws Exception {
        root.createAcls(List.of(bindings)).all().get();
    }

    @Test
    void storesAndDeletesEveryBindingThatKafkaAccepts() throws Exception {
        List<AclBinding> copied =
                List.of(
                        deny("some", "some", "*"),
                        binding(TOPIC, "some", "User:some", "10.0.0.7", AclOperation.READ, ALLOW),
                        binding(TOPIC, "some", "User:some", "a.example", AclOperation.READ, ALLOW),
                        binding(TOPIC, "some", "User:some", "", AclOperation.READ, ALLOW),
                        binding(TOPIC, "some", "Group:some", "*", AclOperation.READ, ALLOW),
                        allow("CN=some,O=shop", "some", AclOperation.READ),
                        allow("some", "some", AclOperation.CLUSTER_ACTION),
                        binding(
                                ResourceType.GROUP,
                                "some",
                                "User:some",
                                "*",
                                AclOperation.WRITE,
                                ALLOW),
                        binding(
                                ResourceType.USER,
                                "some",
                                "User:some",
                                "*",
                                AclOperation.CREATE_TOKENS,
                                ALLOW),
                        binding(
                                ResourceType.DELEGATION_TOKEN,
                                "some",
                                "User:some",
                                "*",
                                AclOperation.DESCRIBE,
                                ALLOW));
        var all =
                new AclBindingFilter(
                        new ResourcePatternFilter(ResourceType.ANY, "some", PatternType.ANY),
                        AccessControlEntryFilter.ANY);

        root.createAcls(copied).all().get();

        assertThat(root.describeAcls(all).values().get())
                .containsExactlyInAnyOrderElementsOf(copied);
        assertThat(root.deleteAcls(List.of(all)).all().get())
                .containsExactlyInAnyOrderElementsOf(copied);
        assertThatThrownBy(
                        root.deleteAcls(List.of(allow("root", "*", AclOperation.READ).toFilter()))
                                        .all()
                                ::get)
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void storesNoPermissionWithoutTheDenialOfItsRequest() throws Exception {
        AclBinding everyone = allow("*", "half", AclOperation.READ);
        AclBinding invalid =
                binding(ResourceType.CLUSTER, "half", "User:bob", "*", AclOperation.READ, DENY);

        assertThat(root.createAcls(List.of(everyone, invalid)).values().values())
                .hasSize(2)
                .allSatisfy(result ->
                        assertThatThrownBy(result::get)
                                .hasCauseInstanceOf(InvalidRequestException.class));
        assertThat(root.describeAcls(everyone.toFilter()).values().get()).isEmpty();
    }

    @Test
    void aFilterFindsEverySpellingOfItsPrincipal() throws Exception {
        AclBinding spelled = allow("CN=carol", "spelled", AclOperation.READ);
        AclBindingFilter plain = allow("carol", "spelled", AclOperation.READ).toFilter();
        store(spelled, allow("CN=carol,O=other", "spelled", AclOperation.READ));

        assertThat(root.describeAcls(plain).values().get()).containsExactly(spelled);
        assertThat(root.deleteAcls(List.of(plain)).all().get()).containsExactly(spelled);
    }

    @Test
    void everyPortHonoursDenialsHostsAndNetworks() throws Exception {
        List<String> topics =
                List.of(
                        "here",
                        "elsewhere",
                        "denied-here",
                        "denied-elsewhere",
                        "near",
                        "denied-near");
        root.createTopics(topics.stream().map(name -> TestKafka.topic(name, 1)).toList())
                .all()
                .get();
        assertThat(
                        CertsCommand.commandLine()
                                .execute(
                                        "client",
                                        "reader",
                                        "--dir",
                                        agents.certificates().toString()))
                .isZero();
        store(
                binding(TOPIC, "here", "User:reader", "127.0.0.1", AclOperation.READ, ALLOW),
                binding(TOPIC, "elsewhere", "User:reader", "10.0.0.7", AclOperation.READ, ALLOW),
                allow("*", "denied-here", AclOperation.READ),
                allow("*", "denied-elsewhere", AclOperation.READ),
                deny("reader", "denied-here", "127.0.0.1"),
                deny("reader", "denied-elsewhere", "10.0.0.7"),
                binding(TOPIC, "near", "User:reader", "127.0.0.0/8", AclOperation.READ, ALLOW),
                deny("reader", "near", "127.0.1.0/24"),
                allow("reader", "denied-near", AclOperation.READ),
                deny("reader", "denied-near", "127.0.0.0/8"));
        assertThatThrownBy(() -> store(deny("reader", "near", "127.0.0.0/33")))
                .hasCauseInstanceOf(InvalidRequestException.class);
        try (var consumer = kafka.consumer("reader");
                var producer = kafka.producer("root");
                Proglog client = agents.connect("reader");
                HttpClient https = PemClient.in(agents.certificates(), Optional.of("reader"))) {
            for (String topic : topics) {
                producer.send(new ProducerRecord<>(topic, "x")).get();
                boolean isOpen = Set.of("here", "denied-elsewhere", "near").contains(topic);
                consumer.assign(List.of(new TopicPartition(topic, 0)));
                URI record =
                        URI.create(
                                "https://127.0.0.1:%s/logs/%s/records/0"
                                        .formatted(
                                                agents.agent("a").adminAddress().getPort(), topic));

                assertThat(catchThrowable(() -> TestKafka.take(consumer, 1)) == null)
                        .as("Kafka, " + topic)
                        .isEqualTo(isOpen);
                assertThat(catchThrowable(() -> client.log(topic).read(0)) == null)
                        .as("gRPC, " + topic)
                        .isEqualTo(isOpen);
                assertThat(
                                https.send(
                                                HttpRequest.newBuilder(record).build(),
                                                BodyHandlers.discarding())
                                        .statusCode())
                        .as("HTTP, " + topic)
                        .isEqualTo(isOpen ? 200 : 403);
            }
        }
    }

    @Test
    void settingsNeedTheirOwnOperation() throws Exception {
        store(allow("maker", "made", AclOperation.CREATE));
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "");
        try (Admin maker = admin("maker")) {
            var created = maker.createTopics(List.of(TestKafka.topic("made", 1)));
            created.all().get();

            assertThatThrownBy(created.config("made")::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(maker.describeConfigs(List.of(broker)).all()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThatThrownBy(
                            maker.listPartitionReassignments(Set.of(new TopicPartition("made", 0)))
                                            .reassignments()
                                    ::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    @Test
    void deletingATopicByItsNameNeedsDescribeOrDeleteOnTheCluster() throws Exception {
        root.createTopics(List.of(TestKafka.topic("hidden", 1))).all().get();
        store(
                allow("cleaner", "hidden", AclOperation.ALL),
                binding(TOPIC, "hidden", "User:cleaner", "*", AclOperation.DESCRIBE, DENY));
        try (Admin cleaner = admin("cleaner")) {
            assertThatThrownBy(cleaner.deleteTopics(List.of("hidden")).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);

            store(
                    binding(
                            ResourceType.CLUSTER,
                            "kafka-cluster",
                            "User:cleaner",
                            "*",
                            AclOperation.DELETE,
                            ALLOW));
            cleaner.deleteTopics(List.of("hidden")).all().get();
        }
        assertThat(root.listTopics().names().get()).doesNotContain("hidden");
    }

    @Test
    void aProducerThatMayNotCreateItsTopicFailsAtOnce() throws Exception {
        upsert("writer", "pencil");
        store(allow("writer", "absent", AclOperation.WRITE));
        try (var producer = producer("writer", "pencil")) {
            assertThatThrownBy(producer.send(new ProducerRecord<>("absent", "x"))::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void noRuleOnGroupsDiscardsThePartitionOfAllGroups() throws Exception {
        assertThat(
                        CertsCommand.commandLine()
                                .execute(
                                        "client",
                                        "grouper",
                                        "--dir",
                                        agents.certificates().toString()))
                .isZero();
        store(binding(ResourceType.GROUP, "*", "User:grouper", "*", AclOperation.ALL, ALLOW));
        assertThat(root.listConsumerGroupOffsets("first").all().get()).isNotEmpty();
        try (Proglog client = agents.connect("grouper")) {
            assertThatThrownBy(client.logs()::discardGroupOffsets)
                    .hasMessageContaining("grouper is not permitted to manage logs/cluster:access");
            assertThatThrownBy(() -> client.logs().recover("kafka:groups"))
                    .hasMessageContaining("grouper is not permitted to manage logs/cluster:access");
        }
    }

    @Test
    @Tag("long")
    void aNewPasswordEndsTheOldOneForEveryMechanism() throws Exception {
        assertThat(change("billing", Step.STEP_ADD, "leaked")).isTrue();
        assertThat(listed("billing").getMayHaveSeveralPasswords()).isFalse();

        upsert("billing", "fresh");

        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", SHA_512)) {
            assertThatThrownBy(() -> logIn(mechanism, "billing", "leaked"))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
        assertThat(listed("billing").getMechanismsList()).containsExactly(SHA_512);

        var further = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        root.alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion("billing", further, "fresh")))
                .all()
                .get();

        logIn("SCRAM-SHA-256", "billing", "fresh");
        logIn(SHA_512, "billing", "fresh");
        assertThat(listed("billing").getMayHaveSeveralPasswords()).isTrue();
        var _ = change("billing", Step.STEP_REPLACE, "fresh");
        assertThat(listed("billing").getMayHaveSeveralPasswords()).isFalse();
    }

    private ListAccessResponse.User listed(String user) throws IOException {
        try (Proglog client = agents.connect("root")) {
            return AccessGrpc.newBlockingStub(client.channel())
                    .listAccess(ListAccessRequest.getDefaultInstance())
                    .getUsersList()
                    .stream()
                    .filter(one -> one.getName().equals(user))
                    .findAny()
                    .orElseThrow();
        }
    }

    @Test
    @Tag("long")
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
    void aBackupWithHashesNeedsAPermissionThatChangesNoRule() throws Exception {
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

            var _ = rules.changeRules(grant("logs/cluster:access", "consume").build());
            assertThat(Backup.write(reader.channel(), OutputStream.nullOutputStream()))
                    .isNotEmpty();
            assertThatThrownBy(() ->
                            AccessGrpc.newBlockingStub(reader.channel())
                                    .changeRules(grant("*", "inspect").build()))
                    .hasMessageStartingWith("PERMISSION_DENIED");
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
