package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.Task;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.log.LogEnd;
import proglog.consensus.jraft.log.RaftLog;

/// Gives term 1 of a group that is born with a leader to that leader: see [Vote#BORN].
final class FirstTerm {

    private FirstTerm() {}

    /// The only founder takes term 1 when it starts, until it has stored an entry. No other node
    /// can have an entry of it before.
    static void prepare(ConsensusConfig config, RaftLog log, StableStore votes) {
        if (votes.isBorn()
                && log.nextIndex() == LogEnd.START.nextIndex()
                && config.founders().equals(List.of(config.self()))) {
            votes.precedeFirstTerm();
        }
    }

    /// See [JRaftGroups#leadFirstTerm].
    static void lead(JRaftNode raft) {
        if (raft.votes().isBorn() && !raft.isOver() && raft.obstacle().isEmpty()) {
            raft.quiescence().use();
            raft.node().leadFirstTerm(() -> noteFounders(raft));
        }
    }

    // Directly behind the configuration, so that a follower syncs both entries at once.
    private static void noteFounders(JRaftNode raft) {
        var founders = raft.nodeDirectory().takeFounders();
        Task note = new Task(NodeDirectory.note(founders).asByteBuffer(), _ -> {}, 1);
        raft.node()
                .apply(note, new CompletableFuture<>()); // if it fails, the next leader notes them
    }
}
