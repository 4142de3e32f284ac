package proglog.kafka.fetch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The control batch that a `read_committed` consumer gets at the last offset of a run of aborted
/// records, in place of that run. Every client moves its position past a control batch, while some
/// stall on an empty one.
final class AbortMarker {

    private static final ByteBuffer BATCH =
            MemoryRecords.withEndTransactionMarker(
                            0,
                            0,
                            0,
                            0,
                            (short) 0,
                            new EndTransactionMarker(ControlRecordType.ABORT, 0))
                    .buffer();

    private AbortMarker() {}

    /// The batch, with the base offset 0.
    static ByteBuffer batch() {
        return BATCH.asReadOnlyBuffer();
    }
}
