package proglog.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.ByteUtils;
import org.xerial.snappy.SnappyError;
import proglog.Batch;
import proglog.Bytes;

/// A valid batch that is too large to be unpacked at once, as entries of a log. Immutable.
///
/// It is one entry if it fits. Otherwise it is cut into parts, each with the sequence number of its
/// first record. Every node cuts a retry at the same places, so a partition stores only the parts
/// it lacks.
final class BatchParts {

    private static final long ENTRY_BYTES = 23 << 20; // a log takes 24 MiB
    private static final long PART_BYTES = 12 << 20;
    private static final int YIELD_BYTES = 1 << 20;
    private static final int LENGTH_BYTES = 5; // of a varint
    private static final int STAMP_BYTES = 64;

    /// What a part takes until it is committed: as envelopes and as a command.
    static final long MEMORY = 2 * ENTRY_BYTES;

    private final ProducedBatch batch;

    private BatchParts(ProducedBatch batch) {
        this.batch = batch;
    }

    /// Checks all records, so that no part of an invalid batch is stored. Throws an `ApiException`.
    static BatchParts of(ProducedBatch batch) {
        try (Records records = new Records(batch)) {
            for (int left = batch.count(); left > 0; left--) {
                var _ = records.next();
            }
            records.requireEnd();
            return new BatchParts(batch);
        }
    }

    /// Passes the parts to `append` in order, while that returns true.
    void forEach(Predicate<Batch> append) {
        try (Records records = new Records(batch)) {
            List<Bytes> part = new ArrayList<>();
            long bytes = 0;
            long latest = RecordBatch.NO_TIMESTAMP;
            for (int index = 0; index < batch.count(); index++) {
                Bytes envelope = records.next();
                if (bytes >= PART_BYTES || bytes + cost(envelope) > ENTRY_BYTES) {
                    if (!append.test(batch.stamp(index - part.size(), latest).on(part))) {
                        return;
                    }
                    part.clear();
                    bytes = 0;
                    latest = RecordBatch.NO_TIMESTAMP;
                }
                part.add(envelope);
                bytes += cost(envelope);
                latest = Math.max(latest, records.timestamp);
            }
            var _ = append.test(batch.stamp(batch.count() - part.size(), latest).on(part));
        }
    }

    private static long cost(Bytes envelope) {
        return (long) envelope.length() + ProducedBatch.BYTES_OF_A_RECORD;
    }

    /// Unpacks one record at a time. For one thread only.
    private static final class Records implements AutoCloseable {

        private final ProducedBatch batch;
        private final InputStream in;
        private ByteBuffer raw = ByteBuffer.allocate(LENGTH_BYTES); // the last record
        private long bytes; // the cost of all so far
        private long timestamp; // of the last

        private interface Reading<T> {
            T run() throws IOException;
        }

        Records(ProducedBatch batch) {
            this.batch = batch;
            this.in = read(batch, batch::unpacked);
        }

        private static <T> T read(ProducedBatch batch, Reading<T> reading) {
            try {
                return reading.run();
            } catch (ApiException refusal) {
                throw refusal;
            } catch (IOException | RuntimeException | SnappyError | LinkageError failure) {
                throw batch.unreadable(failure);
            }
        }

        @SuppressWarnings("ThreadPriorityCheck") // a hint, on which nothing depends
        Bytes next() {
            DefaultRecord record = batch.next(read(batch, this::nextBytes));
            Bytes envelope = ProducedBatch.envelope(record);
            timestamp = record.timestamp();
            long before = bytes;
            bytes += cost(envelope);
            if (envelope.length() > Limits.RECORD_BYTES - STAMP_BYTES
                    || bytes > Limits.UNPACKED_BYTES) {
                throw ProducedBatch.tooLarge();
            }
            if (before / YIELD_BYTES != bytes / YIELD_BYTES) {
                Thread.yield(); // virtual threads are not preempted, and other clients need one
            }
            return envelope;
        }

        private ByteBuffer nextBytes() throws IOException {
            int length = ByteUtils.readVarint(in);
            if (length > Limits.RECORD_BYTES) {
                throw ProducedBatch.tooLarge();
            }
            if (raw.capacity() < LENGTH_BYTES + length) {
                raw = ByteBuffer.allocate(LENGTH_BYTES + length);
            }
            ByteUtils.writeVarint(length, raw.clear());
            int count = in.readNBytes(raw.array(), raw.position(), length);
            return raw.limit(raw.position() + count).rewind();
        }

        void requireEnd() {
            int surplus = read(batch, () -> in.readNBytes(YIELD_BYTES).length);
            if (surplus > 0) { // a decompression bomb is not read to its end
                throw surplus == YIELD_BYTES ? ProducedBatch.tooLarge() : ProducedBatch.surplus();
            }
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException failure) {
                throw batch.unreadable(failure);
            }
        }
    }
}
