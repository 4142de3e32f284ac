package proglog.grpc;

import java.time.Instant;
import proglog.LogRecord;
import proglog.v1.ConsumeResponse;
import proglog.v1.RecordBatch;

/// Builds one response of records. Consecutive records with the same append time share a batch. Not
/// thread-safe.
final class BatchesBuilder {

    private final ConsumeResponse.Builder response = ConsumeResponse.newBuilder();
    private RecordBatch.Builder batch = RecordBatch.newBuilder();
    private Instant time = Instant.MIN;
    private int bytes;

    void add(LogRecord record) {
        if (!record.appendedAt().equals(time)
                || record.offset() != batch.getFirstOffset() + batch.getValuesCount()) {
            finishBatch();
            time = record.appendedAt();
            batch =
                    RecordBatch.newBuilder()
                            .setFirstOffset(record.offset())
                            .setAppendTimeUnixNanos(Wire.unixNanos(time));
        }
        batch.addValues(Wire.byteString(record.value()));
        bytes += bytes(record);
    }

    /// How many bytes `record` adds: its value, and a few for its length.
    static int bytes(LogRecord record) {
        return record.value().length() + 4;
    }

    /// How many bytes the records have added.
    int bytes() {
        return bytes;
    }

    ConsumeResponse build() {
        finishBatch();
        return response.build();
    }

    private void finishBatch() {
        if (batch.getValuesCount() > 0) {
            response.addBatches(batch);
        }
    }
}
