package proglog.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.LoggedLines;
import proglog.grpc.NotPermittedException;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.loadbalance.Topic;
import proglog.loadbalance.TopicProducer;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.security.cli.CertsCommand;

/// Kafka's port in one cluster of three nodes, without faults.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KafkaPortTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private TestAgents agents;
    private TestKafka kafka;
    private Proglog root;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        agents = TestAgents.in(folder);
        kafka = new TestKafka(agents, NODES);
        CertsCommand.commandLine()
                .execute("client", "shop", "--dir", agents.certificates().toString());
        Path policy = folder.resolve("policy.csv");
        Files.writeString(
                policy,
                Files.readString(Path.of("../broker/topics/acl/policy.csv"))
                        + """
                        p, nobody, *, produce
                        p, nobody, *, consume
                        p, shop, logs/orders, consume
                        p, shop, groups/shop-*, consume
                        p, shop, groups/retired, manage
                        """);
        for (String node : NODES) {
            agents.settings(node).put(Setting.ACL_POLICY_FILE, policy.toString());
            agents.settings(node).put(Setting.MAX_LOG_COPIES, "5");
        }
        agents.startThree();
        root = agents.connect("root");
        admin = kafka.admin("root");
    }

    @AfterEach
    void deleteTopics() throws Exception {
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
    }

    @AfterAll
    void stop() {
        admin.close();
        root.close();
        agents.close();
    }

    private void create(int partitions) throws Exception {
        admin.createTopics(List.of(TestKafka.topic("orders", partitions))).all().get();
    }

    private void fill(int partitions, int records) throws Exception {
        create(partitions);
        try (var producer = kafka.producer("root")) {
            for (int i = 0; i < records; i++) {
                var _ =
                        producer.send(
                                new ProducerRecord<>("orders", i % partitions, null, "order " + i));
            }
        }
    }

    private static void assertFails(Future<?> call, Class<? extends Throwable> type, String words) {
        assertThatThrownBy(call::get).cause().isInstanceOf(type).hasMessageContaining(words);
    }

    @Test
    void fetchesABatchThatIsCorruptOnTheLeaderFromAnotherReplica() throws Exception {
        create(1);
        String value = "pen ".repeat(200_000); // more than a replica caches
        try (var producer = kafka.producer("root");
                var consumer = kafka.consumer("root")) {
            producer.send(new ProducerRecord<>("orders", value)).get();
            LogInfo log = root.logs().describe("orders");
            Path store =
                    agents.replicaLog(log.getLeader(), log.getId())
                            .resolve("00000000000000000001.store");
            Background.until(() ->
                    root.logs().describe("orders").getCopiesList().stream()
                            .allMatch(replica -> replica.getNext() == 1));
            try (FileChannel file = FileChannel.open(store, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(1), value.length() / 2);
            }
            consumer.assign(List.of(FIRST));

            assertThat(TestKafka.take(consumer, 1).getFirst().value()).isEqualTo(value);
        }
    }

    @Test
    void eachKindOfClientReadsWhatTheOtherHasWritten() throws Exception {
        create(2);
        List<Header> headers = List.of(new RecordHeader("trace", "7".getBytes(UTF_8)));
        try (var producer = kafka.producer("root", "compression.type", "zstd");
                var consumer = kafka.consumer("root")) {
            producer.send(new ProducerRecord<>("orders", 1, 1234L, "4711", "pen", headers)).get();
            producer.send(new ProducerRecord<>("orders", 1, "4711", null)).get();
            NamedLog second = root.log("orders:1");
            second.append(Message.of("ink").withKey("12").withHeader("a", "b"));

            assertThat(second.read(0).message())
                    .isEqualTo(Message.of("pen").withKey("4711").withHeader("trace", "7"));
            consumer.assign(List.of(new TopicPartition("orders", 1)));
            var records = TestKafka.take(consumer, 3);
            assertThat(records)
                    .map(one -> one.key() + "=" + one.value())
                    .containsExactly("4711=pen", "4711=null", "12=ink");
            assertThat(records.getFirst().timestamp()).isEqualTo(1234);
            assertThat(records.getLast().headers())
                    .containsExactly(new RecordHeader("a", "b".getBytes(UTF_8)));
        }
    }

    @Test
    void findsTheFirstRecordFromATimeOnAmongTimestampsWithoutOrder() throws Exception {
        create(1);
        try (var producer = kafka.producer("root");
                var consumer = kafka.consumer("root")) {
            for (long time : new long[] {1000, 3000, 2000, 4000}) {
                var _ =
                        producer.send(
                                new ProducerRecord<>("orders", 0, time, null, "x".repeat(200_000)));
            }
            producer.flush();

            assertThat(consumer.offsetsForTimes(Map.of(FIRST, 1500L)))
                    .containsEntry(FIRST, new OffsetAndTimestamp(1, 3000, Optional.of(0)));
            assertThat(consumer.offsetsForTimes(Map.of(FIRST, 3001L)))
                    .containsEntry(FIRST, new OffsetAndTimestamp(3, 4000, Optional.of(0)));
            assertThat(consumer.offsetsForTimes(Map.of(FIRST, 4001L))).containsEntry(FIRST, null);
            assertThat(consumer.endOffsets(List.of(FIRST))).containsEntry(FIRST, 4L);
        }
    }

    // Without a wake-up the fetch would outlast the test.
    @Test
    void aFetchWaitsUntilThereAreEnoughBytes() throws Exception {
        fill(1, 1);
        try (var consumer =
                kafka.consumer(
                        "root",
                        "fetch.min.bytes",
                        1000,
                        "fetch.max.wait.ms",
                        500_000,
                        "request.timeout.ms",
                        600_000)) {
            consumer.assign(List.of(FIRST));
            consumer.position(FIRST);
            assertThat(consumer.poll(Duration.ofMillis(200))).isEmpty();
            root.log("orders").append(Message.of("x".repeat(1000)));

            assertThat(TestKafka.take(consumer, 2)).hasSize(2);
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Test
    void givesAConsumerARecordThatIsLargerThanItsFetches() throws Exception {
        create(1);
        root.log("orders").append(Message.of("x".repeat(100_000)));
        root.log("orders").append(Message.of("small"));
        try (var consumer = kafka.consumer("root", "fetch.max.bytes", 1000)) {
            consumer.assign(List.of(FIRST));
            assertThat(TestKafka.take(consumer, 2))
                    .map(one -> one.value().length())
                    .containsExactly(100_000, 5);
        }
    }

    @Test
    void givesAConsumerThatIsBehindEachRecordInOrderAlsoAfterASeek() throws Exception {
        fill(1, 500);
        try (var consumer = kafka.consumer("root", "max.partition.fetch.bytes", 1000)) {
            consumer.assign(List.of(FIRST));
            var _ = TestKafka.take(consumer, 100);
            consumer.seek(FIRST, 7);
            assertThat(TestKafka.take(consumer, 493))
                    .map(one -> one.value())
                    .isEqualTo(IntStream.range(7, 500).mapToObj(i -> "order " + i).toList());
        }
    }

    @Test
    void tellsAConsumerOfAnOffsetThatTheLogDoesNotHave() throws Exception {
        fill(1, 1);
        try (var consumer = kafka.consumer("root", "auto.offset.reset", "none")) {
            consumer.assign(List.of(FIRST));
            consumer.seek(FIRST, 2);
            assertThatThrownBy(() -> TestKafka.take(consumer, 1))
                    .isInstanceOf(
                            org.apache.kafka.clients.consumer.OffsetOutOfRangeException.class);
        }
    }

    @Test
    void aTopicThatIsCreatedAgainInheritsNothingAndItsProducerGoesOn() throws Exception {
        create(1);
        try (var producer = kafka.producer("root")) {
            producer.send(new ProducerRecord<>("orders", "old")).get();
            admin.alterConsumerGroupOffsets("again", Map.of(FIRST, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            deleteTopics();
            create(1);

            assertThat(producer.send(new ProducerRecord<>("orders", "new")).get().offset())
                    .isZero();
            assertThat(
                            admin.listConsumerGroupOffsets("again")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {RangeAssignor.class, CooperativeStickyAssignor.class})
    void aSecondConsumerGetsAShareAndNothingThatWasCommitted(Class<?> assignor) throws Exception {
        fill(2, 10);
        Object[] group = {
            "group.id",
            assignor.getSimpleName(),
            "partition.assignment.strategy",
            assignor.getName(),
            "heartbeat.interval.ms",
            100
        };
        try (var first = kafka.consumer("root", group);
                var second = kafka.consumer("root", group)) {
            first.subscribe(List.of("orders"));
            assertThat(TestKafka.take(first, 10)).hasSize(10);
            first.commitSync();

            second.subscribe(List.of("orders"));
            Background.until(() -> {
                assertThat(first.poll(Duration.ofMillis(20))).isEmpty();
                assertThat(second.poll(Duration.ofMillis(20))).isEmpty();
                return first.assignment().size() == 1 && second.assignment().size() == 1;
            });
            assertThat(second.position(second.assignment().iterator().next())).isEqualTo(5);
            assertFails(
                    admin.deleteConsumerGroups(List.of(assignor.getSimpleName())).all(),
                    GroupNotEmptyException.class,
                    "");
        }
    }

    @Test
    void showsAGroupToToolsAndAmongThePositionsUntilItIsDeleted() throws Exception {
        fill(1, 10);
        var commit = Map.of(FIRST, new OffsetAndMetadata(4, "a note"));
        admin.alterConsumerGroupOffsets("billing", commit).all().get();

        assertThat(admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get())
                .isEqualTo(commit);
        assertThat(admin.listGroups().all().get()).map(GroupListing::groupId).contains("billing");
        assertThat(agents.admin("a", "/console/logs/orders/positions").body())
                .contains("group:billing");
        Background.until(() ->
                NODES.stream()
                        .anyMatch(node ->
                                agents.admin(node, "/metrics")
                                        .body()
                                        .contains(
                                                "proglog_consumer_lag{proglog_consumer=\"group:billing\",proglog_log=\"orders\"}"
                                                    + " 6")));

        admin.deleteConsumerGroups(List.of("billing")).all().get();
        assertThat(agents.admin("a", "/console/logs/orders/positions").body())
                .doesNotContain("billing");
    }

    @Test
    void ourClientDeletesAGroupOrItsOffsetsWithKafkasPermissions() throws Exception {
        fill(2, 2);
        root.logs().create("secret");
        var second = new TopicPartition("orders", 1);
        var offset = new OffsetAndMetadata(1);
        admin.alterConsumerGroupOffsets("retired", Map.of(FIRST, offset, second, offset))
                .all()
                .get();

        try (Proglog shop = agents.connect("shop")) {
            assertThatThrownBy(() -> shop.logs().deleteGroup("shop-1"))
                    .hasMessageContaining("not permitted to manage groups/shop-1");
            assertThatThrownBy(() ->
                            shop.logs()
                                    .deleteGroupOffsets("retired", List.of("orders:1", "secret")))
                    .hasMessageContaining("not permitted to consume logs/secret");
            shop.logs().deleteGroupOffsets("retired", List.of("orders"));
            assertThat(
                            admin.listConsumerGroupOffsets("retired")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .containsOnlyKeys(second);
            admin.deleteConsumerGroupOffsets("retired", Set.of(second)).all().get();
            assertThat(shop.logs().describeGroup("retired").getOffsetsList()).isEmpty();

            shop.logs().deleteGroup("retired");
            assertThatThrownBy(() -> shop.logs().deleteGroup("retired"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("there is no consumer group 'retired'");
        }
        assertThat(admin.listGroups().all().get())
                .map(GroupListing::groupId)
                .doesNotContain("retired");
    }

    @Test
    void aTopicGrowsIsConfiguredAndGoesAsAWhole() throws Exception {
        root.logs().create("orders");
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all().get();
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        AlterConfigOp week =
                new AlterConfigOp(
                        new ConfigEntry("retention.ms", "604800000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(week))).all().get();

        assertThat(root.logs().describe("orders:2").getRetention().getAgeMillis())
                .isEqualTo(604_800_000);
        assertThat(admin.describeConfigs(List.of(topic)).all().get().values())
                .allMatch(config -> config.get("retention.ms").value().equals("604800000"));
        assertFails(
                admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all(),
                InvalidPartitionsException.class,
                "has 3");
        assertThatThrownBy(() -> root.logs().delete("orders:1"))
                .hasMessageContaining("deleted with 'orders'");
        assertThatThrownBy(() -> root.logs().create("orders:4"))
                .hasMessageContaining("no partition 'orders:3'");

        root.logs().delete("orders");
        assertThat(root.logs().list().getLogsList())
                .noneMatch(log -> log.getName().startsWith("orders"));
    }

    @Test
    void createsNoPartOfATopicThatItRefuses() throws Exception {
        assertFails(
                admin.createTopics(List.of(TestKafka.topic("orders", 6))).all(),
                PolicyViolationException.class,
                "max-log-copies");
        assertFails(
                admin.createTopics(
                                List.of(
                                        TestKafka.topic("orders", 1)
                                                .configs(Map.of("remote.storage.enable", "true"))))
                        .all(),
                InvalidConfigurationException.class,
                "no tiered storage");
        assertFails(
                admin.createTopics(List.of(TestKafka.topic("a:1", 1))).all(),
                InvalidTopicException.class,
                "letters");
        admin.createTopics(
                        List.of(TestKafka.topic("orders", 1)),
                        new CreateTopicsOptions().validateOnly(true))
                .all()
                .get();
        try (var consumer = kafka.consumer("root")) {
            assertThat(consumer.partitionsFor("orders")).isEmpty();
        }
        assertThat(admin.listTopics().names().get()).isEmpty();
    }

    @Test
    void refusesWhatItDoesNotHaveWithAnErrorThatIsFinal() throws Exception {
        fill(1, 1);

        try (var consumer =
                new KafkaShareConsumer<>(
                        kafka.settings("root", "group.id", "queue"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() ->
                            Background.until(
                                    () -> !consumer.poll(Duration.ofMillis(100)).isEmpty()))
                    .hasStackTraceContaining("UnsupportedVersionException");
        }
        String login =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\""
                        + " password=\"b\";";
        try (Admin sasl =
                Admin.create(
                        kafka.settings(
                                "root",
                                "security.protocol",
                                "SASL_SSL",
                                "sasl.mechanism",
                                "PLAIN",
                                "sasl.jaas.config",
                                login))) {
            assertFails(
                    sasl.listTopics().names(), UnsupportedSaslMechanismException.class, "PLAIN");
        }
    }

    @Test
    void showsThePolicyAsAclsThatCannotBeChanged() throws Exception {
        var reads =
                new AccessControlEntry(
                        "User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW);
        var filter = new AclBindingFilter(ResourcePatternFilter.ANY, reads.toFilter());
        var found = admin.describeAcls(filter).values().get();

        assertThat(found)
                .map(AclBinding::pattern)
                .containsExactlyInAnyOrder(
                        new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                        new ResourcePattern(ResourceType.GROUP, "shop-", PatternType.PREFIXED));
        assertFails(
                admin.deleteAcls(List.of(filter)).all(),
                PolicyViolationException.class,
                "acl-policy-file");
    }

    @Test
    void describesDisksProducersAndTheQuorumToAdminTools() throws Exception {
        create(1);
        try (var producer = kafka.producer("root")) {
            for (long time : new long[] {5, 9, 9, 7}) {
                producer.send(new ProducerRecord<>("orders", 0, time, null, "pen")).get();
            }
        }
        List<Integer> brokers =
                admin.describeCluster().nodes().get().stream().map(one -> one.id()).toList();

        assertThat(admin.describeLogDirs(brokers).allDescriptions().get().values())
                .flatMap(dirs -> dirs.values())
                .hasSize(3)
                .anySatisfy(dir -> {
                    assertThat(dir.usableBytes().orElseThrow()).isPositive();
                    assertThat(dir.replicaInfos())
                            .hasEntrySatisfying(FIRST, one -> assertThat(one.size()).isPositive());
                });
        assertThat(
                        admin.describeProducers(List.of(FIRST))
                                .partitionResult(FIRST)
                                .get()
                                .activeProducers())
                .map(one -> tuple(one.lastSequence(), one.lastTimestamp()))
                .containsExactly(tuple(3, 7L));
        var greatest =
                admin.listOffsets(Map.of(FIRST, OffsetSpec.maxTimestamp()))
                        .partitionResult(FIRST)
                        .get();
        assertThat(List.of(greatest.offset(), greatest.timestamp())).containsExactly(1L, 9L);
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
        assertThat(quorum.voters())
                .map(one -> one.replicaId())
                .hasSameElementsAs(brokers)
                .contains(quorum.leaderId());
        assertThat(quorum.highWatermark()).isPositive();
        assertThat(quorum.voters()).anyMatch(one -> one.logEndOffset() >= quorum.highWatermark());
        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        assertFails(
                admin.electLeaders(ElectionType.UNCLEAN, Set.of(FIRST)).all(),
                ElectionNotNeededException.class,
                "");
        assertFails(
                admin.alterPartitionReassignments(Map.of(FIRST, Optional.empty())).all(),
                NoReassignmentInProgressException.class,
                "no move");
    }

    @Test
    void honoursTheAssignmentsOfNewPartitionsAndANewOrder() throws Exception {
        List<Integer> ids =
                admin.describeCluster().nodes().get().stream().map(one -> one.id()).toList();
        List<Integer> rotated = List.of(ids.get(1), ids.get(2), ids.get(0));
        assertFails(
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, ids.subList(0, 2)))))
                        .all(),
                InvalidReplicaAssignmentException.class,
                "must name 3");

        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, ids, 1, ids.reversed()))))
                .all()
                .get();
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3, List.of(ids))))
                .all()
                .get();
        admin.alterPartitionReassignments(
                        Map.of(FIRST, Optional.of(new NewPartitionReassignment(rotated))))
                .all()
                .get();

        assertThat(admin.describeTopics(List.of("orders")).allTopicNames().get().values())
                .flatMap(topic -> topic.partitions())
                .map(partition -> partition.replicas().stream().map(one -> one.id()).toList())
                .containsExactly(rotated, ids.reversed(), ids);
        try (Admin shop = kafka.admin("shop")) {
            assertFails(
                    shop.alterPartitionReassignments(
                                    Map.of(FIRST, Optional.of(new NewPartitionReassignment(ids))))
                            .all(),
                    ClusterAuthorizationException.class,
                    "");
        }
    }

    @Test
    void tellsAClientItsAuthorizedOperationsAndRejectsOtherAdminRequests() throws Exception {
        create(1);
        try (Admin shop = kafka.admin("shop");
                Admin nobody = kafka.admin("nobody")) {
            var cluster =
                    shop.describeCluster(
                            new DescribeClusterOptions().includeAuthorizedOperations(true));
            var topics =
                    shop.describeTopics(
                            List.of("orders"),
                            new DescribeTopicsOptions().includeAuthorizedOperations(true));
            shop.alterConsumerGroupOffsets("shop-9", Map.of(FIRST, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            var groups =
                    shop.describeConsumerGroups(
                            List.of("shop-9"),
                            new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true));
            assertThat(cluster.authorizedOperations().get()).isEmpty();
            assertThat(topics.allTopicNames().get().values())
                    .flatMap(one -> one.authorizedOperations())
                    .containsOnly(
                            AclOperation.READ,
                            AclOperation.DESCRIBE,
                            AclOperation.DESCRIBE_CONFIGS);
            assertThat(groups.all().get().values())
                    .flatMap(one -> one.authorizedOperations())
                    .containsOnly(
                            AclOperation.READ,
                            AclOperation.DESCRIBE,
                            AclOperation.DESCRIBE_CONFIGS);

            int broker = cluster.controller().get().id();
            assertFails(
                    shop.describeAcls(AclBindingFilter.ANY).values(),
                    ClusterAuthorizationException.class,
                    "acl add shop '*' inspect");
            assertFails(
                    shop.describeLogDirs(List.of(broker)).allDescriptions(),
                    ClusterAuthorizationException.class,
                    "");
            assertFails(
                    shop.describeMetadataQuorum().quorumInfo(),
                    ClusterAuthorizationException.class,
                    "");
            assertFails(
                    shop.electLeaders(ElectionType.PREFERRED, Set.of(FIRST)).all(),
                    ClusterAuthorizationException.class,
                    "");
            try (LoggedLines audit = LoggedLines.of("proglog.audit")) {
                assertFails(
                        nobody.describeTopics(List.of(FIRST.topic())).allTopicNames(),
                        TopicAuthorizationException.class,
                        "");
                assertThat(audit.lines())
                        .anyMatch(line -> line.contains("subject=\"nobody\" action=any object="));
            }
            assertFails(
                    nobody.listPartitionReassignments(Set.of(FIRST)).reassignments(),
                    ClusterAuthorizationException.class,
                    "");
            assertFails(
                    nobody.describeProducers(
                                    List.of(FIRST), new DescribeProducersOptions().brokerId(broker))
                            .all(),
                    TopicAuthorizationException.class,
                    "");
        }
    }

    @Test
    void aStaticMemberReplacesItsFormerIncarnationWithoutARebalance() throws Exception {
        fill(1, 1);
        try (var former = kafka.staticMember("fixed");
                var restarted = kafka.staticMember("fixed")) {
            for (var consumer : List.of(former, restarted)) {
                consumer.subscribe(List.of("orders"));
                assertThat(TestKafka.take(consumer, 1)).hasSize(1);
                assertThat(consumer.groupMetadata().generationId()).isEqualTo(1);
            }
            assertThatThrownBy(former::commitSync).isInstanceOf(FencedInstanceIdException.class);
            restarted.commitSync();
        }

        assertThat(admin.describeConsumerGroups(List.of("fixed")).all().get().values())
                .flatMap(group -> group.members())
                .map(one -> one.groupInstanceId().orElseThrow())
                .containsExactly("pod-0");
        var removal =
                new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("pod-0")));
        admin.removeMembersFromConsumerGroup("fixed", removal).all().get();
        assertFails(
                admin.removeMembersFromConsumerGroup("fixed", removal).all(),
                UnknownMemberIdException.class,
                "");
        admin.deleteConsumerGroups(List.of("fixed")).all().get();
    }

    @Test
    void membersOfTheConsumerProtocolShareTheTopicsThatMatchAndThatTheyMaySee() throws Exception {
        fill(2, 2);
        root.logs().create("orders-secret");
        Object[] settings = {"group.id", "shop-new", "group.protocol", "consumer"};
        try (var first = kafka.consumer("shop", settings);
                var second = kafka.consumer("shop", settings)) {
            first.subscribe(new SubscriptionPattern("ord.*"));
            assertThat(TestKafka.take(first, 2)).hasSize(2);
            assertThat(first.assignment()).map(TopicPartition::topic).containsOnly("orders");
            first.commitSync();

            second.subscribe(List.of("orders"));
            Background.until(() -> {
                assertThat(first.poll(Duration.ofMillis(20))).isEmpty();
                assertThat(second.poll(Duration.ofMillis(20))).isEmpty();
                return !second.assignment().isEmpty();
            });

            assertThat(first.assignment())
                    .hasSize(1)
                    .doesNotContainAnyElementsOf(second.assignment());
            assertThat(admin.describeConsumerGroups(List.of("shop-new")).all().get().values())
                    .map(group ->
                            group.type() + " " + group.groupState() + " " + group.members().size())
                    .containsExactly("Consumer Stable 2");
            GroupInfo shown = root.logs().describeGroup("shop-new");
            assertThat(shown.getProtocol()).isEqualTo("uniform");
            assertThat(shown.getMembersList())
                    .map(GroupInfo.Member::getAssignedCount)
                    .containsExactly(1, 1);
            assertThat(shown.getOffsetsList())
                    .map(GroupInfo.Offset::getOffset)
                    .containsExactly(1L, 1L);
            assertThatThrownBy(() -> root.logs().deleteGroup("shop-new"))
                    .hasMessageContaining("has members");
            assertThatThrownBy(() -> root.logs().deleteGroupOffsets("shop-new", List.of("orders")))
                    .hasMessageContaining("has members");
        }

        try (var classic = kafka.consumer("shop", "group.id", "shop-new")) {
            root.log("orders").append(Message.of("later"));
            classic.subscribe(List.of("orders"));
            assertThat(TestKafka.take(classic, 1)).map(one -> one.value()).containsExactly("later");
        }
        root.logs().deleteGroup("shop-new");
    }

    @Test
    void aGroupChangesItsProtocolAndBackWhileItsMembersRead() throws Exception {
        create(2);
        try (var classic =
                kafka.consumer(
                        "root",
                        "group.id",
                        "rolling",
                        "heartbeat.interval.ms",
                        100,
                        "partition.assignment.strategy",
                        CooperativeStickyAssignor.class.getName())) {
            classic.subscribe(List.of("orders"));
            awaitShares(2, List.of(classic));
            try (var newer =
                    kafka.consumer("root", "group.id", "rolling", "group.protocol", "consumer")) {
                newer.subscribe(List.of("orders"));
                awaitShares(1, List.of(classic, newer));
                assertThat(classic.assignment()).doesNotContainAnyElementsOf(newer.assignment());
                Background.until(() -> commitsAfterAPoll(classic));
                assertThat(admin.describeConsumerGroups(List.of("rolling")).all().get().values())
                        .flatMap(group -> group.members())
                        .map(member -> member.upgraded().orElseThrow())
                        .containsExactly(false, true);
            }

            Background.until(() -> {
                awaitShares(2, List.of(classic));
                return root.logs()
                        .describeGroup("rolling")
                        .getProtocol()
                        .equals("cooperative-sticky");
            });
        }
        root.logs().deleteGroup("rolling");
    }

    // A cooperative member has its share before its last rebalance ends, and cannot commit in it.
    private static boolean commitsAfterAPoll(KafkaConsumer<String, String> member) {
        assertThat(member.poll(Duration.ofMillis(20))).isEmpty();
        try {
            member.commitSync();
            return true;
        } catch (RebalanceInProgressException _) {
            return false;
        }
    }

    private static void awaitShares(int each, List<KafkaConsumer<String, String>> members) {
        Background.until(() -> {
            members.forEach(one -> assertThat(one.poll(Duration.ofMillis(20))).isEmpty());
            return members.stream().allMatch(one -> one.assignment().size() == each);
        });
    }

    @Test
    void aGroupHasSettingsBeforeItExists() throws Exception {
        var group = new ConfigResource(ConfigResource.Type.GROUP, "shop-slow");
        String session = "consumer.session.timeout.ms";
        admin.incrementalAlterConfigs(setting(group, session, "50000")).all().get();
        admin.incrementalAlterConfigs(
                        setting(group, session, "60000"),
                        new AlterConfigsOptions().validateOnly(true))
                .all()
                .get();
        for (String value : List.of("44999", "60001", "long")) {
            assertFails(
                    admin.incrementalAlterConfigs(setting(group, session, value)).all(),
                    InvalidConfigurationException.class,
                    session);
        }
        assertFails(
                admin.incrementalAlterConfigs(setting(group, "retention.ms", "1")).all(),
                InvalidConfigurationException.class,
                "Unknown group config name");
        assertFails(
                admin.incrementalAlterConfigs(
                                setting(new ConfigResource(group.type(), ""), session, "50000"))
                        .all(),
                InvalidRequestException.class,
                "name a group");
        try (Admin shop = kafka.admin("shop")) {
            assertFails(
                    shop.incrementalAlterConfigs(setting(group, session, "60000")).all(),
                    GroupAuthorizationException.class,
                    "");
        }

        assertThat(admin.describeConfigs(List.of(group)).all().get().values())
                .flatMap(config -> config.entries())
                .map(one -> one.name() + " " + one.value() + " " + one.source())
                .containsExactlyInAnyOrder(
                        "consumer.assignment.interval.ms 0 DEFAULT_CONFIG",
                        "consumer.heartbeat.interval.ms 1000 DEFAULT_CONFIG",
                        session + " 50000 DYNAMIC_GROUP_CONFIG");
        assertThat(configuredGroups()).containsExactly(group);

        var deletion =
                new AlterConfigOp(new ConfigEntry(session, null), AlterConfigOp.OpType.DELETE);
        admin.incrementalAlterConfigs(Map.of(group, List.of(deletion))).all().get();
        assertThat(configuredGroups()).isEmpty();
    }

    static Map<ConfigResource, Collection<AlterConfigOp>> setting(
            ConfigResource resource, String name, String value) {
        return Map.of(
                resource,
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
    }

    private Collection<ConfigResource> configuredGroups() throws Exception {
        return admin.listConfigResources(
                        Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                .all()
                .get();
    }

    @Test
    void asksTheAccessListForEachTopicAndGroup() throws Exception {
        fill(2, 2);
        try (var reader = kafka.consumer("shop", "group.id", "shop-1");
                var intruder = kafka.consumer("shop", "group.id", "billing");
                var producer = kafka.producer("shop", "enable.idempotence", false);
                var idempotent = kafka.producer("shop");
                Admin shop = kafka.admin("shop");
                Admin nobody = kafka.admin("nobody")) {
            reader.subscribe(List.of("orders"));
            assertThat(TestKafka.take(reader, 2)).hasSize(2);
            intruder.subscribe(List.of("orders"));
            assertThatThrownBy(() -> TestKafka.take(intruder, 1))
                    .isInstanceOf(GroupAuthorizationException.class);
            assertFails(
                    producer.send(new ProducerRecord<>("orders", "x")),
                    TopicAuthorizationException.class,
                    "");
            assertThatThrownBy(() -> idempotent.send(new ProducerRecord<>("orders", "x")).get())
                    .hasRootCauseInstanceOf(ClusterAuthorizationException.class);
            assertFails(
                    shop.deleteTopics(List.of("orders")).all(),
                    TopicAuthorizationException.class,
                    "acl add shop logs/orders delete");

            assertThat(nobody.listTopics().names().get()).isEmpty();
            assertThat(nobody.listGroups().all().get()).isEmpty();
            assertFails(
                    nobody.describeTopics(List.of("orders")).allTopicNames(),
                    TopicAuthorizationException.class,
                    "");
        }
        try (Proglog shop = agents.connect("shop")) {
            assertThat(shop.log("orders:1").read(0).message().value().toUtf8())
                    .isEqualTo("order 1");
            assertThatThrownBy(() -> shop.logs().describe("kafka:groups"))
                    .hasMessageContaining("groups/*");
        }
    }

    @Test
    void ourClientFollowsATopicThatGrowsAndResumesWhereItSaved() throws Exception {
        root.logs().create("orders");
        Topic orders = root.topic("orders");
        try (var producer = orders.producer();
                var consumer = orders.consumer("billing");
                var theirs = kafka.producer("root")) {
            producer.send(Message.of("before").withKey("d")).join();
            assertThat(consumer.next().partition()).isZero();

            root.logs().create("orders:1");
            theirs.send(new ProducerRecord<>("orders", "d", "theirs")).get();
            assertThat(consumer.next().partition()).isEqualTo(1);
            assertThat(producer.send(Message.of("ours").withKey("d")).join())
                    .isEqualTo(new TopicProducer.Receipt(1, 1));
            consumer.save();
        }
        try (var resumed = orders.consumer("billing")) {
            resumed.stopAtEnd();
            root.log("orders").append(Message.of("too late"));

            assertThat(resumed.next().message()).isEqualTo(Message.of("ours").withKey("d"));
            assertThat(resumed.hasNext()).isFalse();
            assertThat(resumed.positions()).containsExactly(1L, 2L);
        }
    }

    @Test
    void ourClientListsOnlyTheGroupsAndTopicsThatTheAclAllows() throws Exception {
        root.logs().create("orders");
        root.logs().create("wages");
        // With this metadata, the hidden groups fill more than one page.
        var offset = new OffsetAndMetadata(0, "m".repeat(4000));
        var offsets = Map.of(FIRST, offset, new TopicPartition("wages", 0), offset);
        List<String> names =
                Stream.concat(
                                IntStream.range(10, 50).mapToObj(i -> "hidden-" + i),
                                Stream.of("shop-listed"))
                        .toList();
        for (String name : names) {
            admin.alterConsumerGroupOffsets(name, offsets).all().get();
        }

        try (Proglog shop = agents.connect("shop")) {
            assertThat(root.logs().groups())
                    .map(GroupInfo::getName)
                    .containsSubsequence(names)
                    .doesNotHaveDuplicates();
            assertThat(shop.logs().groups())
                    .map(GroupInfo::getName)
                    .contains("shop-listed")
                    .allMatch(name -> name.startsWith("shop-"));
            assertThat(shop.logs().describeGroup("shop-listed").getOffsetsList())
                    .map(one -> one.getPartition().getTopic())
                    .containsExactly("orders");
            assertThatThrownBy(() -> shop.logs().describeGroup("hidden-10"))
                    .isInstanceOf(NotPermittedException.class);
            assertThatThrownBy(() -> shop.topic("wages")).isInstanceOf(NotPermittedException.class);
        } finally {
            admin.deleteConsumerGroups(names).all().get();
        }
    }
}
