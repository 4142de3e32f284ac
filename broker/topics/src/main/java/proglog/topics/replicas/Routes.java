package proglog.topics.replicas;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.grpc.LogService;
import proglog.grpc.Reasons;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.PartitionLeader;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.Urgency;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.v1.GetServersResponse;

/// Finds a partition, and the replica that should serve it. Thread-safe.
///
/// @param settings those of the node that have Kafka's names
public record Routes(
        ReplicaContext node, Reconciler reconciler, AtomicReference<BrokerSettings> settings) {

    /// The group of the node's network on which the nodes serve each other's requests.
    public static final String NODES_GROUP = "logs";

    private static final long TERMS_OF_A_GENERATION = 1L << 40;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration CONFIRMATION = Duration.ofSeconds(4); // half of it is waited for
    private static final Duration GROUPS_ELECTION = Duration.ofSeconds(6);

    public Routes(ReplicaContext node, Reconciler reconciler) {
        this(node, reconciler, new AtomicReference<>(BrokerSettings.NONE));
    }

    public BrokerSettings brokerSettings() {
        return Objects.requireNonNull(settings.get());
    }

    /// The partitions by name.
    ///
    /// @param isStale whether no majority of the nodes has confirmed them
    public record Known(Map<String, PartitionEntry> partitions, boolean isStale) {}

    /// The current partitions; or, if no majority confirms them soon, the latest that this node and
    /// the nodes around it know. A partition needs only a majority of its own replicas, so clients
    /// must find it without a majority of all nodes.
    public Known latest(Deadline deadline) {
        Duration wait =
                node.editor().cluster().leadership().leader().isPresent()
                        ? Duration.ofNanos(deadline.atMost(CONFIRMATION).remainingNanos() / 2)
                        : PAUSE;
        Deadline end = deadline.atMost(CatalogueEditor.PATIENCE);
        while (true) {
            try {
                return current(deadline.atMost(wait));
            } catch (LogUnavailableException unconfirmed) {
                if (knowsBest()) {
                    return new Known(node.catalogue().state().getPartitionsMap(), true);
                }
                if (!end.pause(PAUSE)) {
                    throw unconfirmed;
                }
            }
        }
    }

    // A node that has just started first gives the other nodes time to start as well.
    private boolean knowsBest() {
        long own = node.catalogue().state().getPlacement();
        return (reconciler.isCurrent() || (node.catalogue().isInUse() && mostAreDown()))
                && node.reports().fresh().stream().allMatch(report -> report.getPlacement() <= own);
    }

    private boolean mostAreDown() {
        List<ClusterNode> nodes = node.reports().nodes();
        long down = nodes.stream().filter(one -> node.reports().isDown(one.name())).count();
        return down > 0 && 2 * down >= nodes.size();
    }

    /// Whether this node is in touch with other nodes, and none of them knows of a later change.
    public boolean seemsCurrent() {
        List<NodeReport> fresh = node.reports().fresh();
        long own = node.catalogue().state().getPlacement();
        return reconciler.isCurrent()
                && fresh.size() >= Math.min(2, node.reports().nodes().size())
                && fresh.stream().allMatch(report -> report.getPlacement() <= own);
    }

    /// The partitions with every change that was committed before this call.
    public Known current(Deadline deadline) {
        return new Known(node.editor().current(deadline).getPartitionsMap(), false);
    }

    /// The partition that `call` is for. Only a current catalogue can say that there is none.
    public PartitionEntry partition(Calls call, Deadline deadline) {
        call.requireName();
        PartitionEntry partition =
                call.find(node.catalogue().state().getPartitionsMap())
                        .orElseGet(() ->
                                call.require(node.editor().current(deadline).getPartitionsMap()));
        node.catalogue().sharedIds().requireServed(partition);
        return partition;
    }

    /// The replica on this node, if it has caught up and stays.
    public Optional<Replica> here(PartitionEntry partition) {
        return Assignments.on(partition, node.name())
                .filter(Assignments::votes)
                .flatMap(_ -> reconciler.open(partition))
                .filter(replica -> !replica.mayLackTombstones());
    }

    /// The replica on this node, if it is the leader.
    public Optional<Replica> leading(PartitionEntry partition) {
        return reconciler.open(partition).filter(replica -> replica.partition().leads());
    }

    /// The node that leads, unless it is down.
    public Optional<PartitionLeader> leader(PartitionEntry partition) {
        return reconciler
                .open(partition)
                .map(replica -> replica.log().consensus().leadership())
                .flatMap(
                        now -> now.leader().map(one -> new PartitionLeader(one.name(), now.term())))
                .filter(one ->
                        one.name().equals(node.name())
                                || node.reports().open(partition, one.name()).isPresent())
                .or(() -> node.reports().leader(partition));
    }

    /// The [#leader] for a client. If there is none, the partition gets its next steps sooner.
    public Optional<PartitionLeader> leaderForClient(PartitionEntry partition, Urgency urgency) {
        Optional<PartitionLeader> leader = leader(partition);
        if (leader.isEmpty()) {
            hurry(partition, urgency);
        }
        return leader;
    }

    /// Makes `partition` at least so urgent. Its other replicas hear that from this node's replica.
    public void hurry(PartitionEntry partition, Urgency urgency) {
        if (Assignments.on(partition, node.name()).isPresent()) {
            node.link().postOnce(new NodeEvent.Asked(partition.getId(), urgency));
        }
    }

    /// Where clients should send their calls for `partition`. A node that sees no majority of the
    /// replicas may be partitioned away, and so names no leader.
    public GetServersResponse places(PartitionEntry partition) {
        List<ClusterNode> servers = servers(partition);
        long voters = partition.getReplicasList().stream().filter(Assignments::votes).count();
        Optional<PartitionLeader> leader =
                leaderForClient(partition, Urgency.IN_USE)
                        .filter(_ -> servers.size() * 2L > voters);
        GetServersResponse.Builder places = GetServersResponse.newBuilder();
        for (ClusterNode server : servers) {
            places.addServersBuilder()
                    .setId(server.name())
                    .setRpcAddr(server.rpcAddress())
                    .setIsLeader(
                            leader.map(PartitionLeader::name).equals(Optional.of(server.name())));
        }
        // A partition that is recovered may continue in an earlier term.
        leader.ifPresent(one ->
                places.setLeaderEpoch(
                        partition.getGeneration() * TERMS_OF_A_GENERATION + one.term()));
        return places.build();
    }

    /// The nodes whose replicas can serve requests, the leader first.
    public List<ClusterNode> servers(PartitionEntry partition) {
        Stream<String> voters =
                Assignments.voters(partition).stream()
                        .filter(name -> node.reports().open(partition, name).isPresent());
        return Stream.concat(
                        leaderForClient(partition, Urgency.IN_USE)
                                .map(PartitionLeader::name)
                                .stream(),
                        voters)
                .distinct()
                .flatMap(name -> node.reports().node(name).stream())
                .toList();
    }

    /// The positions that consumer groups have committed in `partition`. It outlasts an election in
    /// their partition.
    public Map<String, Long> groupPositions(PartitionEntry partition) {
        Deadline deadline = LogService.deadline().atMost(GROUPS_ELECTION);
        while (true) {
            Optional<PartitionEntry> groups = node.catalogue().find(PartitionNames.GROUPS);
            if (groups.isEmpty()) {
                return Map.of();
            }
            try {
                return NodesGrpc.newBlockingStub(to(groups.get(), NODES_GROUP))
                        .withDeadlineAfter(Duration.ofNanos(deadline.remainingNanos()))
                        .listGroupPositions(partition)
                        .getPositionsMap();
            } catch (StatusRuntimeException failure) {
                if (!deadline.pause(PAUSE)) {
                    throw new LogUnavailableException(
                            "the consumer groups cannot be read: "
                                    + Reasons.of(failure.getStatus()));
                }
            }
        }
    }

    /// A channel to `group` on the leader of `partition`, or on any node with a replica.
    public Channel to(PartitionEntry partition, String group) {
        if (servers(partition).isEmpty()) { // the reports may be older than the partition
            var _ = node.reports().askAll();
        }
        ClusterNode server =
                servers(partition).stream()
                        .findFirst()
                        .orElseThrow(() ->
                                new LogUnavailableException(
                                        "no replica of '%s' is up".formatted(partition.getName())));
        return node.network().group(group).channel(server.raftAddress());
    }
}
