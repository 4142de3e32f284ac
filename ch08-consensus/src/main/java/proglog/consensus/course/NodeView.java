package proglog.consensus.course;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import proglog.consensus.ClusterNode;
import proglog.consensus.ConsensusStats;
import proglog.consensus.ConsensusStats.Role;
import proglog.raft.RaftCore;

/// What other threads see of a node. Immutable.
///
/// @param voters by name
/// @param isSettled whether they are committed, with their addresses
/// @param stats for operators
record NodeView(List<ClusterNode> voters, boolean isSettled, ConsensusStats stats) {

    static NodeView of(RaftCore raft, NodeStorage storage, AddressBook addresses, long applied) {
        long last = raft.log().lastIndex();
        Map<String, Long> lag =
                raft.matchIndexes().entrySet().stream()
                        .filter(follower -> raft.log().voters().contains(follower.getKey()))
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, match -> last - match.getValue()));
        return new NodeView(
                addresses.nodes(raft.log().voters()),
                addresses.isSettled(raft.commitIndex()),
                new ConsensusStats(
                        role(raft),
                        raft.currentTerm(),
                        raft.commitIndex(),
                        applied,
                        storage.firstIndex(),
                        last,
                        storage.snapshot().lastIncludedIndex(),
                        lag));
    }

    private static Role role(RaftCore raft) {
        return switch (raft.role()) {
            case LEADER -> Role.LEADER;
            case FOLLOWER -> Role.FOLLOWER;
            case PRE_CANDIDATE, CANDIDATE -> Role.CANDIDATE;
        };
    }

    boolean leads() {
        return stats.role() == Role.LEADER;
    }

    long term() {
        return stats.term();
    }

    /// The same of a node that takes part no more.
    NodeView failed() {
        return new NodeView(
                voters,
                false,
                new ConsensusStats(
                        Role.FAILED,
                        stats.term(),
                        stats.commitIndex(),
                        stats.appliedIndex(),
                        stats.firstIndex(),
                        stats.lastIndex(),
                        stats.snapshotIndex(),
                        Map.of()));
    }
}
