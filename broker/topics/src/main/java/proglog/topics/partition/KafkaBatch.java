package proglog.topics.partition;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import proglog.Appender;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.consensus.BatchView;
import proglog.grpc.RejectedException;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.RejectionReason;

/// A valid record batch of a Kafka producer, on its way into a partition. Not thread-safe.
///
/// The partition stores the batch as it was sent, compressed or not, with the base offset 0. So the
/// batch's first byte is 0, which distinguishes it from an envelope. It becomes a Raft command in
/// the array in which it arrived. A follower reads only the header, and a fetch returns the stored
/// bytes. Only a reader of envelopes decompresses the batch again.
///
/// The batch is converted to envelopes if its records are not numbered from 0, because consumers
/// would then compute wrong offsets. So is a batch with a timestamp before 1970, which nodes of
/// earlier versions could not decompress.
public final class KafkaBatch {

    /// The maximum weight of a batch: its decompressed bytes, plus 64 for each record. A reader of
    /// envelopes decompresses each slice from the first record on, so this limits its work.
    public static final long MAX_WEIGHT = 256 << 20;

    private static final long ENTRY_WEIGHT = 23 << 20; // a log takes 24 MiB
    private static final long SLICE_WEIGHT = 8 << 20;

    private final ByteBuffer bytes;
    private final long weight;
    private final boolean isStoredAsSent;
    private final boolean hasOnlyKeyed;

    private KafkaBatch(ByteBuffer bytes, KafkaRecordReader read, boolean isStoredAsSent) {
        this.bytes = bytes;
        this.weight = read.weight();
        this.hasOnlyKeyed = read.hasOnlyKeyed();
        this.isStoredAsSent = isStoredAsSent;
    }

    /// A buffer for a batch of `length` bytes, from which a partition appends without a copy.
    public static ByteBuffer allocate(int length) {
        return BatchView.allocatePacked(length);
    }

    /// Checks all records of `sent`, whose header and checksum are valid, or throws a
    /// [RejectedException] whose reason names one of Kafka's errors. Like Kafka, it corrects the
    /// greatest timestamp in that header.
    ///
    /// @param limit of the records' weight, and so of the memory that the check takes
    public static KafkaBatch validate(ByteBuffer sent, long limit) {
        KafkaHeader header = new KafkaHeader(sent.slice());
        boolean isRegular = true;
        long latest = KafkaHeader.NO_TIMESTAMP;
        try (KafkaRecordReader records = new KafkaRecordReader(sent, limit)) {
            long yieldAt = SLICE_WEIGHT;
            for (int i = 0, count = header.count(); i < count; i++) {
                records.next();
                isRegular &=
                        records.offsetDelta() == i
                                && records.timestamp() >= KafkaHeader.NO_TIMESTAMP;
                latest = Math.max(latest, records.timestamp());
                if (records.weight() > yieldAt) {
                    yieldAt = records.weight() + SLICE_WEIGHT;
                    letOthersRun();
                }
            }
            records.requireEnd();
            if (header.isTransactional() && !isRegular) { // envelopes name no transaction
                throw RejectionReason.INVALID_RECORD.exception(
                        "the records of a transactional batch must be numbered from 0 and have no"
                                + " timestamp before 1970");
            }
            if (!isRegular && records.weight() > ENTRY_WEIGHT) {
                throw RejectionReason.MESSAGE_TOO_LARGE.exception(
                        ("a batch may have %s bytes decompressed with timestamps before 1970, or"
                                        + " records not numbered from 0; lower batch.size")
                                .formatted(ENTRY_WEIGHT));
            }
            header.normalize(latest);
            return new KafkaBatch(header.batch(), records, isRegular);
        }
    }

    /// The batch in Kafka's format.
    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    /// Whether each record has a key.
    public boolean hasOnlyKeyed() {
        return hasOnlyKeyed;
    }

    /// Whether the partition stores these bytes, and not envelopes.
    public boolean isStoredAsSent() {
        return isStoredAsSent;
    }

    /// The batch's weight, as [#MAX_WEIGHT] defines it.
    public long weight() {
        return weight;
    }

    /// Gives all records the time of their append, which is about `millis`, as their timestamp.
    public void useAppendTime(long millis) {
        new KafkaHeader(bytes).setAppendTime(millis);
    }

    /// Counts the memory in which replicas remember this batch in the share of `principal`.
    public void countFor(String principal) {
        new KafkaHeader(bytes).setHolder(Holder.key(principal));
    }

    /// The maximum memory that the result of [#toBatch] takes.
    public long size() {
        return isStoredAsSent ? bytes.remaining() : weight;
    }

    /// Begins to append this batch, which gives its bytes to Raft.
    Appender.Begun appendTo(Appender appender, Deadline deadline) {
        return isStoredAsSent
                ? BatchView.beginPacked(appender, bytes, new KafkaHeader(bytes).count(), deadline)
                : appender.begin(toBatch(), deadline);
    }

    /// What to append to any log. It shares no memory with the request.
    public Batch toBatch() {
        if (!isStoredAsSent) {
            return new KafkaHeader(bytes).stamp().on(envelopes(bytes, 0, MAX_WEIGHT));
        }
        return Batch.of(
                Bytes.wrap(
                        Arrays.copyOfRange(
                                bytes.array(),
                                bytes.arrayOffset(),
                                bytes.arrayOffset() + bytes.limit())));
    }

    /// Decodes some envelopes of a `stored` batch, starting with the record at `from`.
    static List<Bytes> unpack(Bytes stored, int from) {
        if (from > 0) {
            letOthersRun();
        }
        try {
            ByteBuffer batch = stored.shareWith(ByteBuffer::wrap);
            return envelopes(batch.slice(), from, SLICE_WEIGHT);
        } catch (RejectedException failure) {
            throw unreadable(failure);
        }
    }

    /// A stored batch was valid and its checksum is right, so the disk is not to blame.
    public static LogUnavailableException unreadable(RejectedException failure) {
        return new LogUnavailableException(
                "this node cannot decompress a batch: " + failure.getMessage(), failure);
    }

    private static List<Bytes> envelopes(ByteBuffer batch, int from, long enough) {
        List<Bytes> envelopes = new ArrayList<>();
        try (KafkaRecordReader records = new KafkaRecordReader(batch, MAX_WEIGHT)) {
            for (int i = 0; i < from; i++) {
                records.next();
            }
            long end = records.weight() + enough;
            for (int left = new KafkaHeader(batch).count() - from;
                    left > 0 && records.weight() < end;
                    left--) {
                records.next();
                envelopes.add(records.envelope());
            }
        }
        return envelopes;
    }

    // Virtual threads are not preempted, and other clients need a carrier.
    @SuppressWarnings("ThreadPriorityCheck") // a hint, on which nothing depends
    private static void letOthersRun() {
        Thread.yield();
    }

    static RejectedException tooLarge() {
        return RejectionReason.MESSAGE_TOO_LARGE.exception(
                "a batch may have %s bytes decompressed, and a record %s; lower batch.size, or split the value"
                        .formatted(MAX_WEIGHT, KafkaRecordReader.RECORD_BYTES));
    }
}
