package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.Background;
import proglog.Bytes;
import proglog.Unzipped;
import proglog.loadbalance.Proglog;
import proglog.security.cli.CertsCommand;

/// Opens the directory and restores the backup that commit 58008a36 wrote, with its clock in the
/// year 2099 so that nothing expires. The node `new-1` had joined `old-1`, which then left.
///
/// | principal | passwords | stored rules |
/// |---|---|---|
/// | `shop` | two, in a rotation | writes `public` and `blue` |
/// | `billing` | one per mechanism | reads `orders`, and the group `billing` |
/// | `blue` | one | writes the topics and transactional ids with the prefix `blue-` |
/// | `ops` | one | `All` on the cluster |
/// | `former` | one | |
/// | `User:CN=carol` | | reads `orders` |
/// | `User:*` | | reads `public` |
/// | `nobody` | | reads the default log |
///
/// `orders` has committed and aborted transactions. `payments` has an open one with a timeout of 12
/// hours, which also holds an offset of the group `ledger`. The static member of the group
/// `billing` has stopped.
///
/// Only the directory's Raft logs have what followed the backup: `former` was deleted, the new user
/// `later` got the rule of `shop` for `blue`, `orders` got two transactions, `billing` committed
/// again, and `refunds` got an open transaction with a timeout of 2 s.
@Tag("seconds")
@ParameterizedClass(name = "{0}")
@EnumSource(EarlierAccessAndTransactionsTest.Source.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // JUnit sets the source, and then calls start
final class EarlierAccessAndTransactionsTest {

    enum Source {
        DIRECTORY,
        BACKUP
    }

    private static final String NODE = "new-1";
    private static final String PLAIN = "PLAIN";
    private static final String SHA_256 = "SCRAM-SHA-256";
    private static final String SHA_512 = "SCRAM-SHA-512";
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    private static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);

    @Parameter private Source source;

    private List<String> listedWhileStopped;
    private TestAgents agents;
    private TestKafka kafka;
    private Admin root;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path parent) throws IOException {
        Path directory = parent.resolve(source.name());
        agents = TestAgents.in(directory);
        kafka = new TestKafka(agents, List.of(NODE));
        if (isRestored()) {
            Unzipped.into(directory, getClass(), "backup-58008a36.zip");
            new Restore(agents.config(NODE)).from(directory.resolve("all.backup"));
        } else {
            Unzipped.into(directory, getClass(), "node-58008a36.zip");
        }
        listedWhileStopped = new Restore(agents.config(NODE)).access();
        agents.start(NODE);
        Background.until(() -> agents.isReady(NODE));
        root = admin(kafka.settings("root"));
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() {
        root.close();
        agents.close();
    }

    private boolean isRestored() {
        return source == Source.BACKUP;
    }

    @Test
    void itsFilesSayWhichUsersAndRulesARestoreOrARecoveryPutsInForce() {
        assertThat(listedWhileStopped)
                .contains(
                        "  user shop",
                        "  rule ops logs/cluster:access all",
                        isRestored() ? "  user former" : "  user later")
                .doesNotContain(isRestored() ? "  user later" : "  user former");
    }

    @Test
    @Order(1) // before the session of the stored member ends
    void theGroupKeepsItsOffsetsAndTakesItsMemberBack() throws Exception {
        var groups = root.describeConsumerGroups(List.of("billing")).all().get();
        var group = List.copyOf(groups.values()).getFirst();
        assertThat(group.type()).isEqualTo(GroupType.CONSUMER);
        assertThat(group.members())
                .map(MemberDescription::groupInstanceId)
                .containsExactly(Optional.of("pod-0"));
        assertThat(commits("billing"))
                .isEqualTo(
                        Map.of(
                                ORDERS_0,
                                new OffsetAndMetadata(isRestored() ? 1 : 3, "noted"),
                                ORDERS_1,
                                new OffsetAndMetadata(2)));

        Map<String, Object> settings = kafka.withPassword(SHA_512, "billing", "billing-second");
        settings.put("group.id", "billing");
        settings.put("group.protocol", "consumer");
        settings.put("group.instance.id", "pod-0");
        settings.put("auto.offset.reset", "none");
        try (var member = consumer(settings)) {
            member.subscribe(List.of("orders"));
            List<String> rest = isRestored() ? List.of("ink", "ink") : List.of("ink", "tea", "tea");
            assertThat(TestKafka.take(member, rest.size()))
                    .map(ConsumerRecord::value)
                    .containsExactlyInAnyOrderElementsOf(rest);
            member.commitSync();
        }
        assertThat(commits("billing").values())
                .map(OffsetAndMetadata::offset)
                .containsOnly(isRestored() ? 3L : 5L);
    }

    @Test
    void theNodeKeepsTheIdThatItGotWhileItsNumberWasTaken() throws Exception {
        assertThat(root.describeCluster().nodes().get()).map(Node::id).containsExactly(107103839);
    }

    @Test
    void onlyTheCommittedTransactionsAreVisible() throws Exception {
        List<String> values = isRestored() ? List.of("pen", "ink") : List.of("pen", "ink", "tea");

        assertThat(committed(ORDERS_0)).isEqualTo(values);
        assertThat(committed(ORDERS_1)).isEqualTo(values);
    }

    @Test
    @Order(Order.DEFAULT + 1) // the timeout passes during the other tests
    void anOpenTransactionEndsByARestoreItsProducerOrItsTimeout() throws Exception {
        if (isRestored()) {
            assertThat(commitPayments()).doesNotContain(Errors.NONE);
            assertThat(committed(PAYMENTS)).containsExactly("committed", "behind");
            assertThat(commits("ledger")).isEmpty();
        } else {
            assertThat(end(PAYMENTS, IsolationLevel.READ_COMMITTED)).isEqualTo(1);
            assertThat(commits("ledger")).isEmpty();

            assertThat(commitPayments()).containsExactly(Errors.NONE);

            assertThat(committed(PAYMENTS)).containsExactly("committed", "open", "behind");
            assertThat(commits("ledger")).isEqualTo(Map.of(ORDERS_0, new OffsetAndMetadata(3)));
            assertThat(committed(new TopicPartition("refunds", 0))).containsExactly("behind");
        }
    }

    @Test
    void bothPasswordsOfARotationLogIn() throws Exception {
        for (String mechanism : List.of(PLAIN, SHA_256, SHA_512)) {
            logIn(mechanism, "shop", "shop-first");
            logIn(mechanism, "shop", "shop-second");
        }
    }

    @Test
    void eachMechanismKeepsItsOwnPassword() throws Exception {
        logIn(SHA_256, "billing", "billing-first");
        logIn(SHA_512, "billing", "billing-second");
        logIn(PLAIN, "billing", "billing-second");
    }

    @Test
    @Order(Order.DEFAULT + 2) // a failure delays the log-ins after it
    void aReplacedPasswordAndAnAbsentUserDoNotLogIn() throws Exception {
        String present = isRestored() ? "former" : "later";
        String absent = isRestored() ? "later" : "former";

        logIn(SHA_512, present, present + "-first");
        // Each failure takes half a second, so both clients try at once.
        try (Admin unknown = admin(kafka.withPassword(SHA_512, absent, absent + "-first"));
                Admin replaced = admin(kafka.withPassword(SHA_512, "billing", "billing-first"))) {
            assertThat(List.of(unknown.listTopics().names(), replaced.listTopics().names()))
                    .allSatisfy(names ->
                            assertThatThrownBy(names::get)
                                    .hasCauseInstanceOf(SaslAuthenticationException.class));
        }
    }

    @Test
    void aLiteralRuleAllowsOneOperationOnOneTopic() throws Exception {
        try (var shop = producer(user("shop"));
                var holder = producer(user(isRestored() ? "shop" : "later"))) {
            send(shop, "public");
            send(holder, "blue");
            assertMayNotWrite(holder, "blue-orders");
            if (!isRestored()) {
                assertMayNotWrite(shop, "blue");
            }
        }
        assertMayNotRead(user(isRestored() ? "shop" : "later"), "blue");
    }

    @Test
    void aPrefixedRuleAllowsOnlyTheNamesWithItsPrefix() throws Exception {
        Map<String, Object> settings = user("blue");
        settings.put("transactional.id", "blue-1");
        try (var blue = producer(settings)) {
            blue.initTransactions();
            blue.beginTransaction();
            send(blue, "blue-orders");
            assertMayNotWrite(blue, "blue");
            blue.abortTransaction();
        }
        settings.put("transactional.id", "blue");
        try (var blue = producer(settings)) {
            assertThatThrownBy(blue::initTransactions)
                    .isInstanceOf(TransactionalIdAuthorizationException.class);
        }
    }

    @Test
    void aRuleForEveryUserAllowsUsersAndCertificates() throws Exception {
        assertThat(first(user("blue"), "public")).isEqualTo("news");
        assertThat(first(kafka.settings("nobody"), "public")).isEqualTo("news");
        try (var blue = producer(user("blue"))) {
            assertMayNotWrite(blue, "public");
        }
    }

    @Test
    void aRuleForADistinguishedNameAllowsItsCertificate() throws Exception {
        CertsCommand.commandLine()
                .execute("client", "carol", "--dir", agents.certificates().toString());

        assertThat(first(kafka.settings("carol"), "orders")).isEqualTo("pen");
        assertMayNotRead(kafka.settings("carol"), "payments");
        assertMayNotRead(kafka.settings("nobody"), "orders");
    }

    @Test
    void allOnTheClusterAllowsChangingRulesButNoTopic() throws Exception {
        var rule =
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "new", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:new", "*", AclOperation.READ, AclPermissionType.ALLOW));
        try (Admin ops = admin(user("ops"));
                Admin shop = admin(user("shop"))) {
            assertThatThrownBy(shop.createAcls(List.of(rule)).all()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            ops.createAcls(List.of(rule)).all().get();
            assertThat(ops.describeAcls(rule.toFilter()).values().get()).containsExactly(rule);
        }
        assertMayNotRead(user("ops"), "orders");
    }

    @Test
    void aRuleForTheDefaultLogAllowsOnlyItsAction() throws Exception {
        try (Proglog nobody = agents.connect("nobody")) {
            assertThat(nobody.log().read(0).value().toUtf8()).isEqualTo("in the default log");
            assertThatThrownBy(() -> nobody.log().append(Bytes.utf8("denied")))
                    .hasStackTraceContaining("PERMISSION_DENIED");
        }
    }

    private Map<String, Object> user(String name) throws IOException {
        return kafka.withPassword(SHA_256, name, name + "-first");
    }

    private void logIn(String mechanism, String user, String password) throws Exception {
        try (Admin client = admin(kafka.withPassword(mechanism, user, password))) {
            assertThat(client.listTopics().names().get()).contains("public");
        }
    }

    private static Admin admin(Map<String, Object> settings) {
        settings.put("retry.backoff.ms", 10);
        return Admin.create(settings);
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        settings.put("retry.backoff.ms", 10);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        settings.put("isolation.level", "read_committed");
        settings.put("fetch.max.wait.ms", 10);
        settings.put("retry.backoff.ms", 10);
        settings.putIfAbsent("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void send(KafkaProducer<String, String> producer, String topic)
            throws Exception {
        producer.send(new ProducerRecord<>(topic, "new")).get();
    }

    private static void assertMayNotWrite(KafkaProducer<String, String> producer, String topic) {
        assertThatThrownBy(() -> send(producer, topic))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    private static String first(Map<String, Object> settings, String topic) {
        try (var consumer = consumer(settings)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return TestKafka.take(consumer, 1).getFirst().value();
        }
    }

    private static void assertMayNotRead(Map<String, Object> settings, String topic) {
        assertThatThrownBy(() -> first(settings, topic))
                .isInstanceOf(TopicAuthorizationException.class);
    }

    // Reads to the end of the log, so it also waits until each transaction has ended.
    private List<String> committed(TopicPartition partition) throws Exception {
        long end = end(partition, IsolationLevel.READ_UNCOMMITTED);
        List<String> values = new ArrayList<>();
        try (var consumer = consumer(kafka.settings("root"))) {
            consumer.assign(List.of(partition));
            Background.until(() -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
                return consumer.position(partition) == end;
            });
        }
        return values;
    }

    private long end(TopicPartition partition, IsolationLevel level) throws Exception {
        return root.listOffsets(
                        Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(level))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private Map<TopicPartition, OffsetAndMetadata> commits(String group) throws Exception {
        return root.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    }

    // As the producer that began the transaction.
    private Set<Errors> commitPayments() throws Exception {
        var commit =
                new EndTxnRequestData()
                        .setTransactionalId("payments")
                        .setProducerId(8537562124688330422L)
                        .setProducerEpoch((short) 1)
                        .setCommitted(true);
        try (RawKafka raw = kafka.raw(NODE, Optional.of("root"))) {
            return raw.call(commit, 5).errorCounts().keySet();
        }
    }
}
