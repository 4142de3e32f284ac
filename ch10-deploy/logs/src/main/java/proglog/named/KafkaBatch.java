package proglog.named;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import proglog.Batch;
import proglog.Bytes;
import proglog.CorruptLogException;

/// A valid record batch of a Kafka producer, on its way into a named log. For one thread only.
///
/// The log stores it as it was sent, compressed or not, with the base offset 0. So its first byte
/// is 0, with which no envelope begins. It goes to the leader as a batch of one value, and
/// [ReplicaState] packs that. A follower reads only its header, and a fetch copies it. Only a
/// reader of envelopes decompresses it again.
///
/// It is stored as envelopes while some node cannot read it, or if its records are not numbered
/// from 0 on, so that consumers would compute wrong offsets.
public final class KafkaBatch {

    /// The most that the records of a batch may weigh: their bytes, decompressed, and 64 for each.
    public static final long MAX_WEIGHT = 1 << 30;

    private static final long ENTRY_WEIGHT = 23 << 20; // a log takes 24 MiB
    private static final long SLICE_WEIGHT = 8 << 20;

    private final ByteBuffer bytes;
    private final long weight;
    private final boolean isStoredAsSent;

    private KafkaBatch(ByteBuffer bytes, long weight, boolean isStoredAsSent) {
        this.bytes = bytes;
        this.weight = weight;
        this.isStoredAsSent = isStoredAsSent;
    }

    /// Checks all records of `sent`, whose header and checksum are right, or throws an
    /// `ApiException`. Like Kafka, it corrects the greatest timestamp in that header.
    ///
    /// @param limit of the records' weight, and so of the memory that the check takes
    /// @param allNodesReadIt from [Partition#takesKafkaBatches]
    @SuppressWarnings("ThreadPriorityCheck") // a hint, on which nothing depends
    public static KafkaBatch validate(ByteBuffer sent, long limit, boolean allNodesReadIt) {
        DefaultRecordBatch header = header(sent);
        boolean isRegular = header.deleteHorizonMs().isEmpty();
        long latest = RecordBatch.NO_TIMESTAMP;
        try (KafkaRecords records = new KafkaRecords(sent, limit)) {
            long yieldAt = SLICE_WEIGHT;
            for (int i = 0, count = header.countOrNull(); i < count; i++) {
                records.next();
                isRegular &= records.offsetDelta() == i;
                latest = Math.max(latest, records.timestamp());
                if (records.weight() > yieldAt) {
                    yieldAt = records.weight() + SLICE_WEIGHT;
                    Thread.yield(); // virtual threads are not preempted, and other clients need one
                }
            }
            records.requireEnd();
            if (!(isRegular && allNodesReadIt) && records.weight() > ENTRY_WEIGHT) {
                throw Errors.MESSAGE_TOO_LARGE.exception(
                        "a batch may have %s bytes decompressed %s; lower batch.size"
                                .formatted(
                                        ENTRY_WEIGHT,
                                        isRegular
                                                ? "until all nodes are upgraded and have been seen"
                                                : "if its records are not numbered from 0 on"));
            }
            header.setMaxTimestamp(TimestampType.CREATE_TIME, latest);
            header.setLastOffset(header.countOrNull() - 1L);
            return new KafkaBatch(sent, records.weight(), isRegular && allNodesReadIt);
        }
    }

    /// The most memory that the result of [#toBatch] takes.
    public long size() {
        return isStoredAsSent ? bytes.remaining() : weight;
    }

    /// What to append. It shares no memory with the request.
    public Batch toBatch() {
        return isStoredAsSent
                ? Batch.of(Bytes.wrap(Utils.toArray(bytes)))
                : stamp(header(bytes)).on(envelopes(bytes, 0, MAX_WEIGHT));
    }

    static DefaultRecordBatch header(ByteBuffer batch) {
        return (DefaultRecordBatch) MemoryRecords.readableRecords(batch.slice()).firstBatch();
    }

    /// The header of `value`, if that is a Kafka batch and no envelope.
    static Optional<DefaultRecordBatch> in(Bytes value) {
        return !value.isEmpty() && value.byteAt(0) == 0
                ? Optional.of(header(value.asByteBuffer()))
                : Optional.empty();
    }

    static Stamp stamp(DefaultRecordBatch header) {
        return new Stamp(
                header.producerId(),
                header.producerEpoch(),
                header.baseSequence(),
                header.maxTimestamp());
    }

    /// Some envelopes of a `stored` batch, from the record at `from` on.
    static List<Bytes> unpack(Bytes stored, int from) {
        try {
            return envelopes(stored.shareWith(ByteBuffer::wrap), from, SLICE_WEIGHT);
        } catch (ApiException failure) {
            throw new CorruptLogException(
                    "a stored batch cannot be read: " + failure.getMessage(), failure);
        }
    }

    private static List<Bytes> envelopes(ByteBuffer batch, int from, long enough) {
        List<Bytes> envelopes = new ArrayList<>();
        try (KafkaRecords records = new KafkaRecords(batch, MAX_WEIGHT)) {
            for (int i = 0; i < from; i++) {
                records.next();
            }
            long end = records.weight() + enough;
            for (int left = header(batch).countOrNull() - from;
                    left > 0 && records.weight() < end;
                    left--) {
                records.next();
                envelopes.add(records.envelope());
            }
        }
        return envelopes;
    }

    static ApiException tooLarge() {
        return Errors.MESSAGE_TOO_LARGE.exception(
                "a batch may have %s bytes decompressed, and a record %s; lower batch.size, or split the value"
                        .formatted(MAX_WEIGHT, KafkaRecords.RECORD_BYTES));
    }
}
