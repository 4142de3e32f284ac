package proglog.topics.catalogue;

import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.NodeFiles;
import proglog.topics.v1.Commit;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Recovery;

/// Where recoveries and restores have truncated a partition, after which its offsets were used
/// again. Immutable.
///
/// Kafka's leader epoch is the Raft term. Raft never truncates what a consumer has read, so only
/// the first term of each generation matters: it is the *epoch* of the partition until the next
/// recovery. A position that was reached in an earlier epoch is valid up to the end that the
/// partition had then.
///
/// ```text
///   epoch 0    0 ──────── 100 ─ ─ ─ ─ 200     lost; a consumer is at 200
///   epoch 94…              100 ──────────── 250    it goes on at 100
/// ```
public final class History {

    // Clients ignore a leader whose epoch is lower than one they have seen, and a backup does not
    // know the terms that came after it. So a generation's first term is the number of seconds
    // since this time, which grows faster than elections raise a term, and fits an int until 2092.
    private static final Instant FIRST_EPOCH = Instant.parse("2024-01-01T00:00:00Z");
    private static final String SEEDING = "seeding"; // the id of no Raft group

    private final PartitionEntry partition;

    private History(PartitionEntry partition) {
        this.partition = partition;
    }

    /// The history of `partition`, as the catalogue has it.
    public static History of(PartitionEntry partition) {
        return new History(partition);
    }

    /// Makes the stopped replica with `config` the only voter of the present generation of
    /// `partition`. The call may be retried until the catalogue has the result.
    public static Recovery begin(PartitionEntry partition, ConsensusConfig config)
            throws IOException {
        Instant now = Instant.now();
        long seconds = now.getEpochSecond() - FIRST_EPOCH.getEpochSecond();
        new DirectoryOwner(SEEDING, config.self().name()).write(config.directory());
        NodeFiles.Held held =
                new NodeFiles(config.directory())
                        .recoverInTerm(config, Assignments.group(partition), seconds);
        return Recovery.newBuilder()
                .setGeneration(partition.getGeneration())
                .setEpoch(Math.toIntExact(held.term()))
                .setEnd(held.offsets().next())
                .setMillis(now.toEpochMilli())
                .build();
    }

    /// The partition with `recovery`, unless it has one of that generation.
    public PartitionEntry with(Recovery recovery) {
        return last().getGeneration() == recovery.getGeneration()
                ? partition
                : partition.toBuilder().addRecoveries(recovery).build();
    }

    /// The last recovery; all its numbers are 0 if there was none.
    public Recovery last() {
        return partition.getRecoveriesCount() == 0
                ? Recovery.getDefaultInstance()
                : partition.getRecoveriesList().getLast();
    }

    /// The present epoch; 0 until the first recovery.
    public int epoch() {
        return last().getEpoch();
    }

    /// The lowest offset from which the partition may differ from what a consumer has read in the
    /// leader epoch `seen`; empty if the partition was not recovered since.
    public OptionalLong divergence(int seen) {
        return partition.getRecoveriesList().stream()
                .filter(recovery -> recovery.getEpoch() > seen)
                .mapToLong(Recovery::getEnd)
                .min();
    }

    /// What `commit` means in the present epoch. The stored commit is never rewritten, so it does
    /// not matter when the group returns, or from which moment the groups' own partition is.
    public Commit current(Commit commit) {
        OptionalLong end = divergence(epochOf(commit));
        if (end.isEmpty()) {
            return commit;
        }
        return commit.toBuilder()
                .setOffset(Math.min(commit.getOffset(), end.getAsLong()))
                .setLeaderEpoch(commit.getLeaderEpoch() < 0 ? commit.getLeaderEpoch() : epoch())
                .setLogEpoch(epoch())
                .build();
    }

    /// The epoch in which the offset of `commit` was reached.
    public static int epochOf(Commit commit) {
        return commit.getLeaderEpoch() < 0 ? commit.getLogEpoch() : commit.getLeaderEpoch();
    }
}
