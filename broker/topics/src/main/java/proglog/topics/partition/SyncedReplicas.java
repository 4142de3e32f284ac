package proglog.topics.partition;

import java.util.function.IntSupplier;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusStats;

/// Counts, on the leader, the replicas that have synced a committed record. Not thread-safe.
final class SyncedReplicas implements IntSupplier {

    private final Consensus<?> raft;
    private final long offset;
    private long index = Long.MAX_VALUE; // of the record's entry or a later one, once it is here

    SyncedReplicas(Consensus<?> raft, long offset) {
        this.raft = raft;
        this.offset = offset;
    }

    @Override
    public int getAsInt() {
        CommandLog own = raft.commands().orElseThrow();
        if (index == Long.MAX_VALUE && own.committedOffset() > offset) {
            index = own.nextIndex() - 1;
        }
        ConsensusStats stats = raft.stats();
        long followers =
                stats.lag().values().stream()
                        .filter(lag -> stats.lastIndex() - lag >= index)
                        .count();
        return 1 + (int) followers;
    }
}
