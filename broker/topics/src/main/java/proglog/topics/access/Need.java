package proglog.topics.access;

import static proglog.topics.access.Grant.anyRule;
import static proglog.topics.access.Grant.byAction;
import static proglog.topics.access.Grant.inFile;
import static proglog.topics.access.Grant.on;
import static proglog.topics.access.Grant.onClusterOrTopic;
import static proglog.topics.access.Grant.onSomeTopic;
import static proglog.topics.access.Grant.storedDescribe;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CLUSTER_ACTION;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_IDEMPOTENT_WRITE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_GROUP;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_PASSWORD_HASHES;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TRANSACTIONAL_ID;

import java.util.List;
import java.util.Optional;
import proglog.security.Action;
import proglog.security.Subject;
import proglog.text.ShellCommand;
import proglog.topics.v1.RuleEntry.Resource;

/// The table of permissions. Each row names requests of all ports, and the grants of which their
/// client needs one. A denial recommends the row's first grant.
///
/// Kafka's requests have their names in the protocol, gRPC's methods their full names, and HTTP's
/// routes a method and a path. In a path, `*` is a topic or a partition, and a final slash covers
/// all paths below it. Braces list alternatives.
///
/// A request may be in several rows. The gRPC port and the admin port check the first of them, and
/// the handler checks the others. On Kafka's port the handler checks all, because each item of a
/// request has an error of its own. A list leaves out the items for which its client lacks a grant.
///
/// A gRPC call or a path that names no topic needs the row's operation on the default log.
@SuppressWarnings("ImmutableEnumChecker") // the lists and their elements are immutable
public enum Need {
    /// Needs no permission.
    NOTHING(
            """
            ApiVersions SaslHandshake SaslAuthenticate DescribeCluster
            ShareGroupHeartbeat StreamsGroupHeartbeat
            grpc.health.v1.Health/{Check,Watch}
            """),

    /// What every client of the cluster may call.
    ANY_RULE(
            """
            cluster.v1.Cluster/WatchServers logs.v1.Logs/{ListLogs,ListGroups,DeleteGroup}
            named.v1.Access/{ListAccess,CheckAccess} named.v1.Expiry/DescribeHold
            """,
            anyRule()),

    /// Appends records.
    PRODUCE(
            """
            Produce AddPartitionsToTxn
            log.v1.Log/{Produce,ProduceStream} logs.v1.Logs/{Produce,ProduceStream,AppendIf}
            POST:{/,/console/,/logs/*,/logs/*/}
            POST:/console/{logs/*,logs/*/,topics/*,topics/*/}
            """,
            on(RESOURCE_TOPIC, OPERATION_WRITE)),

    /// Reads records, reads positions, or changes its own. The console's page shows records of the
    /// default log.
    CONSUME(
            """
            Fetch DescribeProducers OffsetCommit OffsetDelete TxnOffsetCommit
            log.v1.Log/{Consume,ConsumeStream,GetOffsets} agent.v1.Agent/Backup
            cluster.v1.Cluster/{SavePosition,GetPosition,ListPositions}
            logs.v1.Logs/{Consume,ConsumeStream,ResetGroup,DeleteGroup}
            logs.v1.Logs/{SavePosition,GetPosition,ListPositions,DeletePosition}
            GET:{/,/records/,/logs/*,/logs/*/,/console,/console/}
            GET:/console/{logs,logs/*,logs/*/,topics,topics/*/,groups,group,notes,clients}
            """,
            on(RESOURCE_TOPIC, OPERATION_READ)),

    /// Learns of a topic, its replicas and its offsets.
    SEE_TOPIC(
            """
            Metadata ListOffsets OffsetFetch JoinGroup ConsumerGroupHeartbeat ConsumerGroupDescribe
            DescribeTransactions DescribeLogDirs ElectLeaders ListPartitionReassignments
            DescribeTopicPartitions
            log.v1.Log/GetServers logs.v1.Logs/{DescribeLog,GetServers,GetOffsets}
            logs.v1.Logs/{ListLogs,ListGroups} GET:/console/{logs,topics,topics/*,groups,group}
            """,
            on(RESOURCE_TOPIC, OPERATION_DESCRIBE)),

    /// Finds where a leader's epoch has ended.
    SEE_EPOCHS(
            "OffsetForLeaderEpoch",
            on(RESOURCE_TOPIC, OPERATION_DESCRIBE),
            on(RESOURCE_CLUSTER, OPERATION_CLUSTER_ACTION)),

    /// Reads a topic's settings on Kafka's port.
    SEE_TOPIC_SETTINGS(
            "DescribeConfigs CreateTopics", on(RESOURCE_TOPIC, OPERATION_DESCRIBE_CONFIGS)),

    /// Gets the settings as part of a topic's description. Our producers check records by them.
    SEE_SETTINGS_IN_DESCRIPTION(
            "logs.v1.Logs/{DescribeLog,ListLogs} GET:/console/{topics,topics/*}",
            on(RESOURCE_TOPIC, OPERATION_DESCRIBE_CONFIGS),
            byAction(RESOURCE_TOPIC, Action.PRODUCE, OPERATION_DESCRIBE_CONFIGS),
            byAction(RESOURCE_TOPIC, Action.CONSUME, OPERATION_DESCRIBE_CONFIGS)),

    /// Creates a topic, also on first use.
    CREATE_TOPIC(
            "CreateTopics Metadata logs.v1.Logs/CreateLog", onClusterOrTopic(OPERATION_CREATE)),

    /// Adds partitions to a topic. `CreateLog` does that if it names a later partition than the
    /// first.
    GROW_TOPIC("CreatePartitions logs.v1.Logs/CreateLog", on(RESOURCE_TOPIC, OPERATION_ALTER)),

    /// Changes a topic's settings. A change of the hold on deletion by age needs this on all
    /// topics.
    CONFIGURE_TOPIC(
            "AlterConfigs IncrementalAlterConfigs logs.v1.Logs/ConfigureLog"
                    + " named.v1.Expiry/SetHold",
            on(RESOURCE_TOPIC, OPERATION_ALTER_CONFIGS)),

    /// Deletes a topic.
    DELETE_TOPIC("DeleteTopics logs.v1.Logs/DeleteLog", onClusterOrTopic(OPERATION_DELETE)),

    /// Learns whether a topic that it deletes by name exists.
    FIND_TOPIC_TO_DELETE(
            "DeleteTopics",
            on(RESOURCE_TOPIC, OPERATION_DESCRIBE),
            on(RESOURCE_CLUSTER, OPERATION_DELETE)),

    /// Deletes a partition's oldest records.
    DELETE_RECORDS("DeleteRecords logs.v1.Logs/TrimLog", on(RESOURCE_TOPIC, OPERATION_DELETE)),

    /// Moves a topic's replicas or leaders. The balancer needs this on all topics.
    MOVE_TOPIC(
            """
            AlterPartitionReassignments AlterReplicaLogDirs ElectLeaders
            logs.v1.Logs/MoveLog named.v1.Balancer/{Rebalance,Cancel}
            """,
            byAction(RESOURCE_TOPIC, Action.MANAGE, OPERATION_ALTER),
            on(RESOURCE_CLUSTER, OPERATION_ALTER)),

    /// Sends such a request at all. Without this, the whole request fails, as in Kafka.
    MOVE_SOME_TOPIC(
            "AlterPartitionReassignments AlterReplicaLogDirs ElectLeaders",
            on(RESOURCE_CLUSTER, OPERATION_ALTER),
            onSomeTopic(Action.MANAGE, OPERATION_ALTER)),

    /// Continues a partition from its last replica.
    RECOVER_PARTITION(
            "logs.v1.Logs/RecoverLog", byAction(RESOURCE_TOPIC, Action.MANAGE, OPERATION_ALTER)),

    /// Deletes, trims or recovers `kafka:groups`. That partition also has all transactions, so no
    /// stored rule on groups is enough.
    DISCARD_GROUPS(
            "logs.v1.Logs/{DeleteLog,TrimLog,RecoverLog}",
            on(RESOURCE_CLUSTER, OPERATION_ALTER),
            inFile(RESOURCE_GROUP, Action.MANAGE, OPERATION_DELETE)),

    /// Acts on a position in a topic that is not its own.
    MANAGE_POSITIONS(
            "logs.v1.Logs/{SavePosition,GetPosition,ListPositions,DeletePosition}",
            byAction(RESOURCE_TOPIC, Action.MANAGE, OPERATION_ALTER),
            on(RESOURCE_CLUSTER, OPERATION_ALTER)),

    /// The same in the default log, which has no action `manage`.
    MANAGE_DEFAULT_POSITIONS(
            "cluster.v1.Cluster/{SavePosition,GetPosition} logs.v1.Logs/DeletePosition",
            on(RESOURCE_CLUSTER, OPERATION_ALTER)),

    /// Learns of a group, its members and its offsets.
    SEE_GROUP(
            """
            FindCoordinator ListGroups DescribeGroups ConsumerGroupDescribe OffsetFetch
            logs.v1.Logs/ListGroups GET:/console/{groups,group}
            """,
            on(RESOURCE_GROUP, OPERATION_DESCRIBE)),

    /// Is a member of a group, or sets its offsets.
    USE_GROUP(
            """
            JoinGroup SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat OffsetCommit
            AddOffsetsToTxn TxnOffsetCommit logs.v1.Logs/ResetGroup
            """,
            on(RESOURCE_GROUP, OPERATION_READ)),

    /// Deletes a group or its offsets.
    DELETE_GROUP(
            "DeleteGroups OffsetDelete logs.v1.Logs/DeleteGroup",
            on(RESOURCE_GROUP, OPERATION_DELETE)),

    /// Reads a group's settings.
    SEE_GROUP_SETTINGS("DescribeConfigs", on(RESOURCE_GROUP, OPERATION_DESCRIBE_CONFIGS)),

    /// Changes a group's settings.
    CONFIGURE_GROUP(
            "AlterConfigs IncrementalAlterConfigs", on(RESOURCE_GROUP, OPERATION_ALTER_CONFIGS)),

    /// Gets a producer id without a transactional id.
    PRODUCER_ID(
            "InitProducerId",
            onSomeTopic(Action.PRODUCE, OPERATION_WRITE),
            on(RESOURCE_CLUSTER, OPERATION_IDEMPOTENT_WRITE)),

    /// Learns of a transactional id.
    SEE_TRANSACTION(
            """
            FindCoordinator ListTransactions DescribeTransactions
            logs.v1.Logs/{DescribeLog,ListLogs} GET:/console/{topics,topics/*}
            """,
            on(RESOURCE_TRANSACTIONAL_ID, OPERATION_DESCRIBE)),

    /// Writes with a transactional id.
    TRANSACT(
            "InitProducerId Produce AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn",
            on(RESOURCE_TRANSACTIONAL_ID, OPERATION_WRITE)),

    /// Aborts a transaction that has written to a topic.
    ABORT_IN_TOPIC(
            "WriteTxnMarkers",
            byAction(RESOURCE_TOPIC, Action.MANAGE, OPERATION_ALTER),
            on(RESOURCE_CLUSTER, OPERATION_ALTER),
            on(RESOURCE_CLUSTER, OPERATION_CLUSTER_ACTION)),

    /// Sends such a request at all.
    ABORT_IN_SOME_TOPIC(
            "WriteTxnMarkers",
            on(RESOURCE_CLUSTER, OPERATION_ALTER),
            on(RESOURCE_CLUSTER, OPERATION_CLUSTER_ACTION),
            onSomeTopic(Action.MANAGE, OPERATION_ALTER)),

    /// Fetches in the name of a follower.
    REPLICATE("Fetch", on(RESOURCE_CLUSTER, OPERATION_CLUSTER_ACTION)),

    /// Describes the cluster's disks, quorum, users and ACL.
    SEE_CLUSTER(
            """
            DescribeAcls DescribeUserScramCredentials DescribeLogDirs DescribeQuorum
            ListPartitionReassignments
            """,
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE)),

    /// Sees every group and partition in a list, whatever the rules on those say.
    LIST_EVERYTHING(
            "ListGroups DescribeLogDirs ElectLeaders ListPartitionReassignments", storedDescribe()),

    /// Reads a node's health, metrics and connections, and the rejected requests of its clients.
    INSPECT_NODE(
            """
            grpc.reflection.{v1,v1alpha}.ServerReflection/ServerReflectionInfo
            grpc.channelz.v1.Channelz/{GetTopChannels,GetServers,GetServer,GetServerSockets}
            grpc.channelz.v1.Channelz/{GetChannel,GetSubchannel,GetSocket}
            GET:{/health/live,/health/ready,/metrics,/traces,/console/clients}
            """,
            byAction(RESOURCE_CLUSTER, Action.INSPECT, OPERATION_DESCRIBE)),

    /// Reads a broker's settings on Kafka's port.
    SEE_BROKER_SETTINGS(
            "DescribeConfigs ListConfigResources",
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE_CONFIGS)),

    /// Reads a node's settings in the console.
    SEE_NODE_SETTINGS(
            "GET:/console/settings",
            byAction(RESOURCE_CLUSTER, Action.INSPECT, OPERATION_DESCRIBE_CONFIGS),
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE_CONFIGS)),

    /// `kafka-configs` asks for a user's quotas together with its credentials.
    SEE_QUOTAS(
            "DescribeClientQuotas",
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE_CONFIGS),
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE)),

    /// No such request changes anything here, but `kafka-reassign-partitions --verify` sends one.
    CONFIGURE_BROKER(
            "AlterConfigs IncrementalAlterConfigs AlterClientQuotas",
            on(RESOURCE_CLUSTER, OPERATION_ALTER_CONFIGS),
            on(RESOURCE_CLUSTER, OPERATION_ALTER),
            onSomeTopic(Action.MANAGE, OPERATION_ALTER)),

    /// Lists users and rules. `proglog acl` and `proglog user` do that before each change.
    SEE_ACCESS(
            "named.v1.Access/{ListAccess,CheckAccess}",
            on(RESOURCE_CLUSTER, OPERATION_DESCRIBE),
            on(RESOURCE_CLUSTER, OPERATION_ALTER)),

    /// Changes users and rules.
    CHANGE_ACCESS(
            """
            CreateAcls DeleteAcls AlterUserScramCredentials
            named.v1.Access/{ChangeUser,ChangeRules,ImportRules}
            """,
            on(RESOURCE_CLUSTER, OPERATION_ALTER)),

    /// Gets the hashes of passwords, which a backup holds.
    READ_HASHES(
            "agent.v1.Agent/Backup",
            on(RESOURCE_PASSWORD_HASHES, OPERATION_READ),
            on(RESOURCE_CLUSTER, OPERATION_ALTER));

    private final List<String> requests;
    private final List<Grant> grants;

    Need(String requests, Grant... grants) {
        this.requests = RequestNames.parse(requests);
        this.grants = List.of(grants);
    }

    /// The row that the admin port checks for a request with the HTTP `method`, `GET` or `POST`.
    ///
    /// @param path with `*` in place of a topic or a partition
    public static Need ofRoute(String method, String path) {
        return FirstRows.ofRoute(method, path);
    }

    /// The requests of this row.
    public List<String> requests() {
        return requests;
    }

    List<Grant> grants() {
        return grants;
    }

    /// The type of resource that a denial is about.
    public Resource resource() {
        return grants.getFirst().deniedResource();
    }

    /// The object of the rule that a denied client lacks for the resource `name`.
    public String object(String name) {
        return grants.getFirst().object(name);
    }

    /// That rule's action in a policy file, or its operation if no action has it.
    public String action() {
        return grants.getFirst().actionWord();
    }

    /// The word with which `proglog acl add` grants that rule, and as little else as possible.
    public String word() {
        return grants.getFirst().word();
    }

    /// The command that gives `client` exactly this permission on the resource `name`. Empty if no
    /// command can spell the two names.
    public Optional<ShellCommand> grantingCommand(Subject client, String name) {
        return new GrantHint(client, grants.getFirst(), name).command();
    }
}
