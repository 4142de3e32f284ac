package proglog.consensus.jraft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.StoredEntry;
import proglog.consensus.jraft.log.Quota;
import proglog.consensus.jraft.log.RaftEntry;
import proglog.consensus.jraft.rpc.GroupResources;
import proglog.storage.ExpiryClock;

/// The further Raft groups of a node, of which there may be thousands. Thread-safe.
///
/// They share threads, the memory for commands in flight, and the rate of catching up. To cost
/// little while they are idle, they send heartbeats ten times less often, and would wait ten times
/// as long for a dead leader or a lost majority. Their owner watches the other nodes once for all
/// of them, and calls [#standForElection] and [#checkQuorum]. It may also stop all timers of an
/// idle group: see `Quiescence`.
public final class JRaftGroups {

    private final GroupResources resources;

    /// The groups of the node that `node` describes.
    public JRaftGroups(ConsensusConfig node) {
        this.resources = GroupResources.own(node, Optional.empty()).shared(Quota.NONE);
    }

    /// The same beside the node's own group `cluster`, whose rate of catching up they share.
    ///
    /// Each quota says why so many bytes of entries may not be written now. A group then waits as
    /// for a full disk, but it still elects leaders and enforces its retention.
    public JRaftGroups(
            ConsensusConfig node,
            Consensus<?> cluster,
            LongFunction<Optional<String>> withRecords,
            LongFunction<Optional<String>> withoutRecords) {
        GroupResources own =
                cluster instanceof JRaftConsensus<?> raft
                        ? raft.resources()
                        : GroupResources.own(node, Optional.empty());
        this.resources = own.shared(new Quota(withRecords, withoutRecords));
    }

    /// The engine of a group on a [PeerNetwork#group].
    public Engine engine(ConsensusConfig config, PeerNetwork group) {
        return JRaftConsensus.engine(config, group, resources);
    }

    /// The same for a founder whose owner records the name of the group, the name of this node and
    /// its first `raftAddress`. The engine does not store them again, so the owner must not start
    /// it on the files of another group or node.
    public Engine founder(ConsensusConfig config, PeerNetwork group, String raftAddress) {
        return JRaftConsensus.engine(config, group, resources, Optional.of(raftAddress));
    }

    /// Makes this node the leader of term 1 without an election, if it is a founder that still is
    /// as [BlankFiles#create] has made it for a group that is born with a leader.
    ///
    /// **The caller must make this call for one start of one member at most**, ever: the files do
    /// not show that it was made. A second leader of term 1 would overwrite acknowledged entries.
    public static void leadFirstTerm(Consensus<?> group) {
        ((JRaftConsensus<?>) group).leadFirstTerm();
    }

    /// Holds back the proposals of these groups and of the node's own group, until the result is
    /// run and for `limit` at most. Elections, reads and what was proposed before go on.
    public Runnable holdProposals(Duration limit) {
        return resources.gate().hold(limit);
    }

    /// The index of the last entry that this node has applied in `group`. It does not wait.
    public static long appliedIndex(Consensus<?> group) {
        return ((JRaftConsensus<?>) group).linked().index();
    }

    /// Writes a snapshot of what this node has applied in `group` into the empty `folder`, and
    /// returns its index. It is for a backup: see [NodeFiles#sizesToCopy]. Nothing is synced.
    public static long linkSnapshot(Consensus<?> group, Path folder, Deadline deadline)
            throws IOException {
        return ((JRaftConsensus<?>) group).linked().link(folder, deadline);
    }

    /// The latest term that this node has heard of in `group`, with a leader or without. It does
    /// not wait.
    public static long term(Consensus<?> group) {
        return ((JRaftConsensus<?>) group).term();
    }

    /// The index of the last entry in this node's Raft log of `group`. It does not wait.
    public static long lastIndex(Consensus<?> group) {
        return ((JRaftConsensus<?>) group).lastIndex();
    }

    /// Gives this node's replica in `group` the retention of `config`. It does not wait, and
    /// touches neither appends in flight nor leadership.
    ///
    /// @param group what an [#engine] has started
    public static void changeRetention(Consensus<?> group, ConsensusConfig config) {
        ((JRaftConsensus<?>) group).changeRetention(config);
    }

    /// Lets retention in `group` measure ages by `clock`. Call this before the group has an age
    /// limit. It does nothing for another engine, because those have no such limit.
    public static void useClock(Consensus<?> group, ExpiryClock clock) {
        if (group instanceof JRaftConsensus<?> raft) {
            raft.useClock(clock);
        }
    }

    /// Makes this node a candidate now, unless it leads, has no vote, or is past `term`. It skips
    /// the pre-vote, and so deposes a leader that is alive. It waits for the disk.
    ///
    /// @param group what an [#engine] has started
    public static void standForElection(Consensus<?> group, long term) {
        ((JRaftConsensus<?>) group).standForElection(term);
    }

    /// Makes this node step down, if it leads and no majority of the voters has responded within
    /// `silence`. A quiescent leader has asked no voter, so the caller must know by other means
    /// that they are down. It waits for Raft's lock.
    ///
    /// @param group what an [#engine] has started
    public static void checkQuorum(Consensus<?> group, Duration silence) {
        ((JRaftConsensus<?>) group).checkQuorum(silence);
    }

    /// The entry that a `record` in the files of a Raft log holds; empty if it holds none.
    public static Optional<StoredEntry> entry(LogRecord record) {
        try {
            return Optional.of(RaftEntry.decode(record.offset(), record.value()).stored());
        } catch (CommitLogException _) {
            return Optional.empty();
        }
    }
}
