package proglog.kafka.fetch;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import proglog.topics.v1.Marker;

/// Encodes Kafka's control batches, with the base offset 0. Every client moves its position past a
/// control batch, while some stall on an empty one.
final class ControlBatches {

    private static final ByteBuffer ABORTED_RUN = of(Marker.getDefaultInstance(), 0);

    private ControlBatches() {}

    /// The batch that a `read_committed` consumer gets at the last offset of a run of aborted
    /// records, in place of that run.
    static ByteBuffer abortedRun() {
        return ABORTED_RUN.asReadOnlyBuffer();
    }

    /// The batch of a `marker` that was appended at `millis`.
    static ByteBuffer of(Marker marker, long millis) {
        boolean commits = marker.getKind() == Marker.Kind.KIND_COMMIT;
        return MemoryRecords.withEndTransactionMarker(
                        0,
                        millis,
                        0,
                        marker.getProducer().getId(),
                        (short) marker.getProducer().getEpoch(),
                        new EndTransactionMarker(
                                commits ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0))
                .buffer();
    }
}
