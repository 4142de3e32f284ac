package proglog.topics;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;
import proglog.topics.cluster.ReplicaSet;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;
import proglog.topics.replicas.Steps;
import proglog.topics.v1.NodesGrpc;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Quorum;
import proglog.topics.v1.QuorumRequest;

/// Changes topics and their leaders, and describes the quorum, for Kafka's admin tools.
/// Thread-safe.
///
/// A change fails as a call of `logs.v1.Logs` does, with a gRPC status or a
/// [proglog.CommitLogException].
public final class ClusterAdmin {

    private static final Duration CALL = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Routes routes;
    private final ReplicaContext node;

    ClusterAdmin(Routes routes) {
        this.routes = routes;
        this.node = routes.node();
    }

    /// The end offset that the leader of `partition` has reported last; 0 without a leader.
    public long leaderEnd(PartitionEntry partition) {
        ReplicaSet replicas = node.reports().replicas(partition);
        return replicas.hasLeader() ? replicas.end() : 0;
    }

    /// The Raft group that replicates the catalogue. Waits for its leader until `deadline`.
    public Quorum quorum(Deadline deadline) {
        while (true) {
            ClusterNode leader =
                    node.editor()
                            .cluster()
                            .awaitLeader(Duration.ofNanos(deadline.remainingNanos()));
            try {
                return NodesGrpc.newBlockingStub(channel(leader))
                        .withDeadlineAfter(CALL)
                        .describeQuorum(QuorumRequest.getDefaultInstance());
            } catch (StatusRuntimeException failure) {
                if (!deadline.pause(PAUSE)) {
                    throw new LogUnavailableException(
                            "the leader %s does not respond; check it with proglog servers"
                                    .formatted(leader.name()),
                            failure);
                }
            }
        }
    }

    Quorum ledQuorum() {
        Consensus<?> raft = node.editor().cluster();
        ConsensusStats stats = raft.stats();
        if (stats.role() != ConsensusStats.Role.LEADER) {
            throw new LogUnavailableException("this node is not the leader");
        }
        Quorum.Builder quorum =
                Quorum.newBuilder()
                        .setLeader(node.name())
                        .setTerm(stats.term())
                        .setCommitIndex(stats.commitIndex());
        for (ClusterNode voter : raft.nodes()) {
            long lag = stats.lag().getOrDefault(voter.name(), stats.lastIndex());
            quorum.putLastIndexes(voter.name(), Math.max(0, stats.lastIndex() - lag));
        }
        return quorum.putLastIndexes(node.name(), stats.lastIndex()).build();
    }

    /// Asks the leader of `partition` to hand over to the partition's first replica, and waits
    /// briefly for that. If the request fails, the leader still hands over some seconds later.
    public void electPreferredLeader(PartitionEntry partition) {
        routes.leader(partition)
                .flatMap(leader -> node.reports().node(leader.name()))
                .ifPresent(leader -> {
                    try {
                        var _ =
                                NodesGrpc.newBlockingStub(channel(leader))
                                        .withDeadlineAfter(CALL)
                                        .electPreferredLeader(partition);
                    } catch (StatusRuntimeException _) {
                        // the caller sees which replica leads
                    }
                });
    }

    /// Whether the cluster's engine can have topics.
    public boolean supportsTopics() {
        return new TopicChanges(routes).arePossible();
    }

    /// Begins a batch of changes.
    ///
    /// @param onlyChecks whether it changes nothing, and validates each item by itself
    /// @param leaders until when it waits for the leaders of new partitions, if at all
    public TopicBatch batch(boolean onlyChecks, Deadline deadline, Optional<Deadline> leaders) {
        return new TopicBatch(new TopicChanges(routes), onlyChecks, deadline, leaders);
    }

    /// Begins a batch that waits for no leaders.
    public TopicBatch batch(boolean onlyChecks) {
        return batch(onlyChecks, Deadline.never(), Optional.empty());
    }

    void handToPreferred(PartitionEntry partition) {
        String preferred = partition.getReplicas(0).getNode();
        Optional<Replica> here = routes.here(partition);
        if (here.isPresent()
                && node.reports().replicas(partition).successors(node.name()).contains(preferred)) {
            // The caller sees whether the leader has changed.
            var transfer = Steps.transfer(here.get().replicated().engine(), List.of(preferred));
            Deadline.after(CALL).await(transfer.exceptionally(_ -> null));
        }
    }

    private Channel channel(ClusterNode other) {
        return node.editor().network().channel(other.raftAddress());
    }
}
