package proglog.kafkatest;

import static java.util.Map.entry;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// For each kind of request, a call of Java's clients that sends one. The topic `topic` has a
/// record, and a group of that name has an offset. The other groups and the transactional id have
/// the name of `clients`.
record JavaCalls(JavaApplication clients, String topic) {

    static final int PATIENCE_SECONDS = 20;

    interface Call {
        void run() throws Exception;
    }

    private String name() {
        return clients.name();
    }

    private TopicPartition first() {
        return new TopicPartition(topic, 0);
    }

    /// @param isOver ends a call that would otherwise go on until it fails
    Map<ApiKeys, Call> all(BooleanSupplier isOver) {
        Map<ApiKeys, Call> all = new HashMap<>(ofTools());
        all.putAll(
                Map.ofEntries(
                        entry(ApiKeys.METADATA, this::send),
                        entry(ApiKeys.PRODUCE, this::transact),
                        entry(ApiKeys.FIND_COORDINATOR, this::transact),
                        entry(ApiKeys.INIT_PRODUCER_ID, this::transact),
                        entry(ApiKeys.TXN_OFFSET_COMMIT, this::transact),
                        entry(ApiKeys.END_TXN, this::transact),
                        entry(ApiKeys.FETCH, () -> read("classic", () -> true)),
                        entry(ApiKeys.JOIN_GROUP, () -> read("classic", () -> true)),
                        entry(ApiKeys.SYNC_GROUP, () -> read("classic", () -> true)),
                        entry(ApiKeys.HEARTBEAT, () -> read("classic", isOver)),
                        entry(ApiKeys.CONSUMER_GROUP_HEARTBEAT, () -> read("consumer", () -> true)),
                        entry(ApiKeys.OFFSET_COMMIT, () -> read("classic", () -> true)),
                        entry(ApiKeys.OFFSET_FETCH, () -> read("classic", () -> true))));
        return all;
    }

    private void send() throws Exception {
        try (var producer = clients.producer(Map.of("max.block.ms", PATIENCE_SECONDS * 1000))) {
            producer.send(new ProducerRecord<>(topic, 0, "", "")).get();
        }
    }

    private void transact() throws Exception {
        try (var producer = clients.producer(Map.of("transactional.id", name()));
                var consumer =
                        clients.consumer(name(), "classic", Map.of("group.instance.id", name()))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic + "-results", 0, "", "")).get();
            producer.sendOffsetsToTransaction(
                    Map.of(first(), new OffsetAndMetadata(0)), consumer.groupMetadata());
            producer.commitTransaction();
        }
    }

    private void read(String protocol, BooleanSupplier isOver) {
        var consumer =
                clients.consumer(
                        name(),
                        protocol,
                        Map.of("group.instance.id", name(), "auto.offset.reset", "none"));
        try {
            consumer.subscribe(List.of(topic), new SeekToStart(consumer));
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            Clients.await(
                    () -> consumer.poll(Duration.ofMillis(10)).isEmpty() && isOver.getAsBoolean());
            consumer.committed(Set.of(first()));
            consumer.commitSync();
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    private record SeekToStart(KafkaConsumer<String, String> consumer)
            implements ConsumerRebalanceListener {

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> consumer.seek(partition, 0));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    }

    // A position with a leader's epoch is validated before the first fetch.
    private void validate() {
        try (var consumer = clients.consumer(name(), "classic", Map.of())) {
            consumer.partitionsFor(topic);
            consumer.assign(List.of(first()));
            consumer.seek(first(), new OffsetAndMetadata(0, Optional.of(0), ""));
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
        }
    }

    private Map.Entry<ApiKeys, Call> of(ApiKeys api, Function<Admin, Future<?>> call) {
        return entry(
                api,
                () -> {
                    Admin admin = Admin.create(clients.settings(Map.of()));
                    try {
                        Object result = call.apply(admin).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
                        if (result instanceof Map<?, ?> elections
                                && elections.get(first()) instanceof Optional<?> error
                                && error.orElse(null) instanceof Exception failure) {
                            throw failure;
                        }
                    } finally {
                        admin.close(Duration.ZERO);
                    }
                });
    }

    /// The calls for the requests that an [Application] does not send, and a few more.
    Map<ApiKeys, Call> ofTools() {
        List<String> names = List.of(name());
        Set<TopicPartition> partitions = Set.of(first());
        var settings = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var ofGroup = new ConfigResource(ConfigResource.Type.GROUP, name());
        var binding =
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));
        var quota =
                new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "ann")), List.of());
        var user = new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_256);
        var unset =
                new AlterConfigOp(new ConfigEntry("retention.ms", ""), AlterConfigOp.OpType.DELETE);
        var stay = Optional.of(new NewPartitionReassignment(List.of(1)));
        var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("one")));
        var offsets = new ListConsumerGroupOffsetsSpec().topicPartitions(partitions);
        return Map.ofEntries(
                entry(ApiKeys.OFFSET_FOR_LEADER_EPOCH, this::validate),
                of(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        to -> to.describeTopics(List.of(topic)).allTopicNames()),
                of(
                        ApiKeys.CREATE_TOPICS,
                        to -> to.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all()),
                of(
                        ApiKeys.CREATE_PARTITIONS,
                        to ->
                                to.createPartitions(Map.of(topic, NewPartitions.increaseTo(1)))
                                        .all()),
                of(ApiKeys.DELETE_TOPICS, to -> to.deleteTopics(List.of(topic)).all()),
                of(
                        ApiKeys.DELETE_RECORDS,
                        to ->
                                to.deleteRecords(Map.of(first(), RecordsToDelete.beforeOffset(0)))
                                        .all()),
                of(
                        ApiKeys.LIST_OFFSETS,
                        to -> to.listOffsets(Map.of(first(), OffsetSpec.latest())).all()),
                of(
                        ApiKeys.DESCRIBE_CONFIGS,
                        to -> to.describeConfigs(List.of(settings, ofGroup)).all()),
                of(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        to ->
                                to.incrementalAlterConfigs(
                                                Map.of(
                                                        settings,
                                                        List.of(unset),
                                                        ofGroup,
                                                        List.of()))
                                        .all()),
                of(ApiKeys.LIST_CONFIG_RESOURCES, to -> to.listConfigResources().all()),
                of(ApiKeys.DESCRIBE_ACLS, to -> to.describeAcls(AclBindingFilter.ANY).values()),
                of(ApiKeys.CREATE_ACLS, to -> to.createAcls(List.of(binding)).all()),
                of(ApiKeys.DELETE_ACLS, to -> to.deleteAcls(List.of(binding.toFilter())).all()),
                of(
                        ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        to -> to.describeUserScramCredentials(List.of("ann")).all()),
                of(
                        ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                        to -> to.alterUserScramCredentials(List.of(user)).all()),
                of(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        to -> to.describeClientQuotas(ClientQuotaFilter.all()).entities()),
                of(ApiKeys.ALTER_CLIENT_QUOTAS, to -> to.alterClientQuotas(List.of(quota)).all()),
                of(ApiKeys.DESCRIBE_CLUSTER, to -> to.describeCluster().nodes()),
                of(
                        ApiKeys.DESCRIBE_LOG_DIRS,
                        to -> to.describeLogDirs(List.of(1)).allDescriptions()),
                of(ApiKeys.DESCRIBE_QUORUM, to -> to.describeMetadataQuorum().quorumInfo()),
                of(ApiKeys.DESCRIBE_PRODUCERS, to -> to.describeProducers(partitions).all()),
                of(
                        ApiKeys.ELECT_LEADERS,
                        to -> to.electLeaders(ElectionType.PREFERRED, partitions).partitions()),
                of(
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        to -> to.listPartitionReassignments(partitions).reassignments()),
                of(
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        to -> to.alterPartitionReassignments(Map.of(first(), stay)).all()),
                of(
                        ApiKeys.ALTER_REPLICA_LOG_DIRS,
                        to ->
                                to.alterReplicaLogDirs(
                                                Map.of(new TopicPartitionReplica(topic, 0, 1), "/"))
                                        .all()),
                of(
                        ApiKeys.WRITE_TXN_MARKERS,
                        to ->
                                to.abortTransaction(
                                                new AbortTransactionSpec(first(), 7, (short) 0, 0))
                                        .all()),
                of(ApiKeys.DESCRIBE_TRANSACTIONS, to -> to.describeTransactions(names).all()),
                of(ApiKeys.LIST_TRANSACTIONS, to -> to.listTransactions().all()),
                of(ApiKeys.LIST_GROUPS, to -> to.listGroups().all()),
                of(ApiKeys.DESCRIBE_GROUPS, to -> to.describeClassicGroups(names).all()),
                of(ApiKeys.CONSUMER_GROUP_DESCRIBE, to -> to.describeConsumerGroups(names).all()),
                of(ApiKeys.DELETE_GROUPS, to -> to.deleteConsumerGroups(names).all()),
                of(
                        ApiKeys.LEAVE_GROUP,
                        to -> to.removeMembersFromConsumerGroup(name(), member).all()),
                of(
                        ApiKeys.OFFSET_FETCH,
                        to -> to.listConsumerGroupOffsets(Map.of(name(), offsets)).all()),
                of(
                        ApiKeys.OFFSET_DELETE,
                        to -> to.deleteConsumerGroupOffsets(topic, partitions).all()));
    }
}
