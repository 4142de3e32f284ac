package proglog.consensus;

import io.grpc.BindableService;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.consensus.atomix.AtomixConsensus;
import proglog.consensus.course.CourseConsensus;
import proglog.consensus.jraft.JRaftConsensus;
import proglog.consensus.rejoin.Rejoin;
import proglog.discovery.AtomixMembership;
import proglog.discovery.ClusterChoice;
import proglog.discovery.Membership;
import proglog.discovery.MembershipConfig;
import proglog.grpc.Parts;
import proglog.observability.StorageMetrics;
import proglog.observability.Telemetry;
import proglog.security.MutualTls;
import proglog.storage.RetentionClock;

/// A node of a cluster, without the servers for clients: its log, its connections to the other
/// nodes, and its membership. Thread-safe.
public final class ReplicatedNode implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(ReplicatedNode.class);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final ReplicatedLog log;
    private final PeerNetwork network;
    private final Membership members;
    private final boolean leaves;
    private final Parts parts; // by the thread that closes
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private ReplicatedNode(
            ReplicatedLog log,
            PeerNetwork network,
            Membership members,
            boolean leaves,
            Parts parts) {
        this.leaves = leaves;
        this.log = log;
        this.network = network;
        this.members = members;
        this.parts = parts;
    }

    /// Starts a node. Other nodes may also call `services`, which are created over the log. The
    /// trace of an append continues in `telemetry`, on the leader too.
    ///
    /// A node with corrupt files sets them aside and rejoins, if the other nodes go on without it.
    /// Otherwise it fails with [CorruptLogException], after it has looked for them for some time.
    public static ReplicatedNode join(
            NodeConfig config,
            MutualTls peers,
            Telemetry telemetry,
            Function<ReplicatedLog, List<? extends BindableService>> services)
            throws IOException {
        return join(config, peers, telemetry, services, UnaryOperator.identity());
    }

    /// The same, with the engine that `around` makes of the configured one. It may be started more
    /// than once.
    public static ReplicatedNode join(
            NodeConfig config,
            MutualTls peers,
            Telemetry telemetry,
            Function<ReplicatedLog, List<? extends BindableService>> services,
            UnaryOperator<Engine> around)
            throws IOException {
        Repair repair = Repair.open(config, peers);
        Optional<String> noted = repair.notedDamage();
        if (noted.isPresent()) { // without a repair, the node may still be of use
            var _ = repair.setAside(noted.get());
        }
        try {
            return start(config, peers, telemetry, services, around, repair);
        } catch (CorruptLogException damage) {
            if (noted.isPresent() || !repair.setAside(String.valueOf(damage.getMessage()))) {
                throw damage;
            }
            return start(config, peers, telemetry, services, around, repair);
        }
    }

    private static ReplicatedNode start(
            NodeConfig config,
            MutualTls peers,
            Telemetry telemetry,
            Function<ReplicatedLog, List<? extends BindableService>> services,
            UnaryOperator<Engine> around,
            Repair repair)
            throws IOException {
        Parts parts = new Parts();
        try {
            return join(config, repair.hasSetAside(), peers, telemetry, services, around, parts);
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    // The log starts before the network, and the network before gossip: members that hear of this
    // node can call it. Only a node that may bootstrap a cluster gossips first, to find one.
    private static ReplicatedNode join(
            NodeConfig config,
            boolean hasSetAside,
            MutualTls peers,
            Telemetry telemetry,
            Function<ReplicatedLog, List<? extends BindableService>> services,
            UnaryOperator<Engine> around,
            Parts parts)
            throws IOException {
        PeerNetwork network =
                parts.add(PeerNetwork.open(peers, config.clusterId()), PeerNetwork::close);
        Rejoin rejoin = Rejoin.fence(config.self(), config.consensus().directory(), network);
        ClusterChoice cluster = rejoin.identify(config.membership().clusterId(), hasSetAside);
        boolean mayBegin = config.mayBegin() && !hasSetAside;
        boolean looksFirst =
                mayBegin && rejoin.isDiskEmpty() && !config.membership().join().isEmpty();
        Optional<AtomixMembership> early =
                looksFirst
                        ? Optional.of(
                                gossip(
                                        config,
                                        config.membership().withTag(Rejoin.BOOTSTRAP_TAG, "true"),
                                        peers,
                                        cluster,
                                        parts))
                        : Optional.empty();
        boolean bootstraps =
                mayBegin
                        && (early.isEmpty() || rejoin.mayBootstrap(early.get(), config.expected()));
        rejoin.begin(bootstraps);

        StorageMetrics storage = StorageMetrics.in(telemetry);
        ReplicatedLog log =
                parts.add(
                        log(config, bootstraps, network, telemetry, storage, around),
                        ReplicatedLog::close);
        parts.add(storage.watch(log::segments), StorageMetrics.Watch::close);
        warnIfMoved(config.self(), log.consensus().nodes());
        services.apply(log).forEach(network::serve);
        network.serve(rejoin.service(log.consensus()));
        network.start(config.raftBind());
        AtomixMembership members =
                early.isPresent()
                        ? early.get()
                        : gossip(config, config.membership(), peers, cluster, parts);
        parts.add(Voters.start(members, log.consensus(), rejoin::takesPart), Voters::close);
        parts.add(rejoin, Rejoin::close).start(members);
        return new ReplicatedNode(log, network, members, config.leavesOnStop(), parts);
    }

    // The leader updates the address of a moved voter. If most voters moved there is no leader.
    private static void warnIfMoved(ClusterNode self, List<ClusterNode> voters) {
        List<String> addresses = voters.stream().map(ClusterNode::raftAddress).toList();
        if (!addresses.isEmpty() && !addresses.contains(self.raftAddress())) {
            logger.warn(
                    "{} at {} is not a voter at this address; the voters are at {}. If the node"
                            + " has moved, the leader updates its address. While there is no"
                            + " leader, start the nodes at their old addresses, or see ./proglog"
                            + " recover",
                    self.name(),
                    self.raftAddress(),
                    String.join(", ", addresses));
        }
    }

    private static ReplicatedLog log(
            NodeConfig config,
            boolean bootstraps,
            PeerNetwork network,
            Telemetry telemetry,
            StorageMetrics disk,
            UnaryOperator<Engine> around)
            throws IOException {
        ConsensusConfig known = config.consensus().withDisk(disk);
        ConsensusConfig consensus =
                bootstraps || !config.mayBegin() ? known : known.withFounders(List.of());
        Engine engine =
                switch (config.engine()) {
                    case JRAFT -> JRaftConsensus.engine(consensus, network);
                    case ATOMIX -> AtomixConsensus.engine(consensus, network);
                    case COURSE -> CourseConsensus.engine(consensus, network);
                };
        return ReplicatedLog.join(
                around.apply(engine),
                network,
                ReplicatedLogConfig.of(config.self(), consensus.directory())
                        .withClock(new RetentionClock(InstantSource.system(), Instant.EPOCH))
                        .withTelemetry(telemetry));
    }

    private static AtomixMembership gossip(
            NodeConfig config,
            MembershipConfig membership,
            MutualTls peers,
            ClusterChoice cluster,
            Parts parts)
            throws IOException {
        return parts.add(
                AtomixMembership.joinChosen(membership, peers, cluster),
                config.leavesOnStop()
                        ? AtomixMembership::close
                        : AtomixMembership::stopWithoutLeaving);
    }

    /// The log that all nodes keep.
    public ReplicatedLog log() {
        return log;
    }

    /// The connections to the other nodes.
    public PeerNetwork network() {
        return network;
    }

    /// Transfers leadership to another voter, if this node leads and there is one, so that appends
    /// need not wait for an election when it stops. Takes two seconds at most.
    public void handOver() {
        LeadershipTransfer.of(log.consensus(), self());
    }

    /// Stops the node. It keeps its vote unless it is configured to leave, which may take two
    /// seconds. Closing again does nothing.
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            if (leaves) {
                members.close();
                awaitRemoval();
            }
            parts.close();
        }
    }

    // To remove a voter takes a majority. With two voters that is both, so this one stays until the
    // removal is committed.
    private void awaitRemoval() {
        Consensus<?> consensus = log.consensus();
        Deadline deadline = Deadline.after(LEAVE_TIMEOUT);
        deadline.poll(POLL_PERIOD, () -> !isOneOfSeveral(consensus.nodes()));
        long last = consensus.stats().lastIndex();
        deadline.poll(POLL_PERIOD, () -> consensus.stats().commitIndex() >= last);
    }

    private boolean isOneOfSeveral(List<ClusterNode> voters) {
        return voters.size() > 1 && voters.stream().anyMatch(node -> node.name().equals(self()));
    }

    private String self() {
        return members.self().name();
    }
}
