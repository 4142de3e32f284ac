package proglog.named;

import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.engine.DirectoryOwner;
import proglog.consensus.jraft.NodeFiles;
import proglog.named.v1.Commit;
import proglog.named.v1.LogState;
import proglog.named.v1.Recovery;

/// Where recoveries and restores have truncated a log, after which its offsets were used again.
/// Immutable.
///
/// Kafka's leader epoch is the Raft term. Raft never truncates what a consumer has read, so only
/// the first term of each generation matters: it is the *epoch* of the log until the next recovery.
/// A position that was reached in an earlier epoch is valid up to the end that the log had then.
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

    private final LogState log;

    private History(LogState log) {
        this.log = log;
    }

    /// The history of `log`, as the catalogue has it.
    public static History of(LogState log) {
        return new History(log);
    }

    /// Makes the stopped replica with `config` the only voter of the present generation of `log`.
    /// The call may be retried until the catalogue has the result.
    static Recovery begin(LogState log, ConsensusConfig config) throws IOException {
        Instant now = Instant.now();
        long seconds = now.getEpochSecond() - FIRST_EPOCH.getEpochSecond();
        new DirectoryOwner(SEEDING, config.self().name()).write(config.directory());
        NodeFiles.Held held =
                new NodeFiles(config.directory())
                        .recoverInTerm(config, Assignments.group(log), seconds);
        return Recovery.newBuilder()
                .setGeneration(log.getGeneration())
                .setEpoch(Math.toIntExact(held.term()))
                .setEnd(held.offsets().next())
                .setMillis(now.toEpochMilli())
                .build();
    }

    /// The log with `recovery`, unless it has one of that generation.
    LogState with(Recovery recovery) {
        return last().getGeneration() == recovery.getGeneration()
                ? log
                : log.toBuilder().addRecoveries(recovery).build();
    }

    /// The last recovery; all its numbers are 0 if there was none.
    Recovery last() {
        return log.getRecoveriesCount() == 0
                ? Recovery.getDefaultInstance()
                : log.getRecoveriesList().getLast();
    }

    /// The present epoch; 0 until the first recovery.
    public int epoch() {
        return last().getEpoch();
    }

    /// The lowest offset from which the log may differ from what a consumer has read in the leader
    /// epoch `seen`; empty if the log was not recovered since.
    public OptionalLong divergence(int seen) {
        return log.getRecoveriesList().stream()
                .filter(recovery -> recovery.getEpoch() > seen)
                .mapToLong(Recovery::getEnd)
                .min();
    }

    /// What `commit` means in the present epoch. The stored commit is never rewritten, so it does
    /// not matter when the group returns, or from which moment the groups' own log is.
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
