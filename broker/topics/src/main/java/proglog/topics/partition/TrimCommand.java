package proglog.topics.partition;

import java.nio.ByteBuffer;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.transactions.PartitionTransactions;
import proglog.topics.transactions.Trim;

/// Makes and decodes the command that deletes the records below an offset.
///
/// ```text
///   | 7 | offset: 8 | end of the records: 8 | end of the committed records: 8 |
/// ```
///
/// The two ends are there only if the trim deletes markers. No replica remembers where those are,
/// so the leader looks for them while it still has them.
final class TrimCommand {

    private static final int MAX_READS = 10_000;

    private TrimCommand() {}

    /// The trim below `offset` of the replica with `state`.
    static Bytes below(long offset, ReplicaState state) {
        Trim trim = state.transactions().markers() == 0 ? Trim.below(offset) : find(offset, state);
        ByteBuffer content =
                ByteBuffer.allocate(trim.equals(Trim.below(offset)) ? Long.BYTES : 3 * Long.BYTES)
                        .putLong(offset);
        if (content.hasRemaining()) {
            content.putLong(trim.recordsEnd()).putLong(trim.committedEnd());
        }
        return CommandKind.command(CommandKind.TRIM, content.array());
    }

    private static Trim find(long offset, ReplicaState state) {
        PartitionTransactions transactions = state.transactions();
        long recordsEnd = offset;
        int reads = 0;
        while (reads++ < MAX_READS && isMarker(recordsEnd - 1, state)) {
            recordsEnd--;
        }
        long committedEnd = transactions.startOfAbortsBefore(recordsEnd);
        while (reads++ < MAX_READS && isMarker(committedEnd - 1, state)) {
            committedEnd = transactions.startOfAbortsBefore(committedEnd - 1);
        }
        return new Trim(offset, recordsEnd, committedEnd);
    }

    private static boolean isMarker(long offset, ReplicaState state) {
        try {
            return MarkerRecord.is(state.records().read(offset));
        } catch (CommitLogException _) { // it is deleted or corrupt, and may have been a record
            return false;
        }
    }

    static Trim decode(ByteBuffer content) {
        long offset = content.getLong();
        return content.hasRemaining()
                ? new Trim(offset, content.getLong(), content.getLong())
                : Trim.below(offset);
    }
}
