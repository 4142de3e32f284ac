package proglog.kafka.fetch;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.RecordsSend;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.kafka.protocol.ResponseFrame;
import proglog.topics.partition.MarkerRecord;
import proglog.topics.partition.Partition;
import proglog.topics.transactions.Committed;
import proglog.topics.v1.Marker;

/// Consecutive batches of one partition, collected for a Fetch response. Not thread-safe.
///
/// A Kafka batch stays in the pooled buffer into which the log read it, until [#writeTo] copies it
/// into the response. The whole batch is sent, and the consumer skips the records before its
/// offset. Consecutive envelopes, the records of Proglog's own clients, are encoded as one batch,
/// and a marker as a control batch.
public final class FetchedRecords implements ResponseFrame.DirectRecords, Partition.Reader {

    /// @param bytes the maximum total size of the batches
    /// @param takesOne whether the first batch or envelope is taken even if it is larger
    /// @param readsZstd whether the consumer's version of the protocol allows that codec
    record Room(int bytes, boolean takesOne, boolean readsZstd) {}

    private static final int SKIPPED_IN_A_READ = 1000;

    private record Piece(long offset, ByteBuffer bytes) {}

    private final OffsetRange wanted;
    private final Committed committed;
    private final Room room;
    private final int epoch;
    private final List<Piece> batches = new ArrayList<>();
    private final List<LogRecord> run = new ArrayList<>();
    private int bytes; // of the batches
    private int runBytes; // an upper bound
    private long runAppendTime;
    private long next;
    private long records;

    private FetchedRecords(OffsetRange wanted, Committed committed, Room room, int epoch) {
        this.committed = committed;
        this.wanted = wanted;
        this.room = room;
        this.epoch = epoch;
        this.next = wanted.first();
    }

    /// Reads as many of `offsets` as fit into `room`. The offsets must be committed, and the result
    /// is valid until `memory` is closed.
    static FetchedRecords read(
            Partition partition, OffsetRange offsets, Room room, FetchMemory memory) {
        return read(partition, offsets, new Committed(offsets.next(), List.of()), room, memory);
    }

    /// The same for a `read_committed` consumer, which gets no aborted record.
    static FetchedRecords readCommitted(
            Partition partition, OffsetRange offsets, Room room, FetchMemory memory) {
        long compactedEnd = partition.compactedEnd();
        Committed committed = partition.transactions().committedFrom(offsets.first());
        FetchedRecords fetched = read(partition, offsets, committed, room, memory);
        if (partition.compactedEnd() < compactedEnd) {
            throw new LogUnavailableException("the compacted records were deleted meanwhile");
        }
        return fetched;
    }

    private static FetchedRecords read(
            Partition partition,
            OffsetRange offsets,
            Committed committed,
            Room room,
            FetchMemory memory) {
        FetchedRecords fetched =
                new FetchedRecords(offsets, committed, room, partition.history().epoch());
        boolean hasRoom = committed.abortedAt(offsets.first()).map(fetched::skip).orElse(true);
        long end = Math.min(offsets.next(), committed.end());
        if (hasRoom && fetched.next < end) {
            partition.read(new OffsetRange(fetched.next, end), fetched, memory::lend);
        }
        fetched.endRun();
        return fetched;
    }

    // Returns whether the marker for the `aborted` records has found room.
    private boolean skip(OffsetRange aborted) {
        long end = Math.min(aborted.next(), wanted.next());
        return next >= end || addControl(end - 1, ControlBatches.abortedRun());
    }

    private boolean addControl(long offset, ByteBuffer batch) {
        endRun();
        if (!fits(batch.remaining())) {
            return false;
        }
        add(new Piece(offset, batch));
        next = offset + 1;
        return true;
    }

    // A long run is not read in vain: the consumer's next request begins after it.
    private boolean skipFrom(long offset, OffsetRange aborted) {
        return skip(aborted) && aborted.next() - offset <= SKIPPED_IN_A_READ;
    }

    @Override
    public boolean understands(Bytes batch) {
        return room.readsZstd()
                || MemoryRecords.readableRecords(batch.asByteBuffer())
                                .firstBatch()
                                .compressionType()
                        != CompressionType.ZSTD;
    }

    private boolean fits(int more) {
        return bytes + runBytes + more <= room.bytes() || (room.takesOne() && count() == 0);
    }

    @Override
    public boolean addBatch(OffsetRange offsets, Bytes batch) {
        Optional<OffsetRange> aborted = committed.abortedAt(offsets.first());
        if (aborted.isPresent()) {
            return skipFrom(offsets.next(), aborted.get());
        }
        endRun();
        if (fits(batch.length())) {
            add(new Piece(offsets.first(), batch.asByteBuffer()));
            records += offsets.next() - next;
            next = offsets.next();
        }
        return fits(batch.length()); // the next is likely as large, and would be read in vain
    }

    @Override
    public boolean addEnvelope(LogRecord record) {
        Optional<OffsetRange> aborted = committed.abortedAt(record.offset());
        if (aborted.isPresent()) {
            return skipFrom(record.offset(), aborted.get());
        }
        Optional<Marker> marker = MarkerRecord.in(record.value());
        if (marker.isPresent()) {
            long millis = record.appendedAt().toEpochMilli();
            return addControl(record.offset(), ControlBatches.of(marker.get(), millis));
        }
        long appendTime = Envelopes.appendTime(record);
        if (appendTime != runAppendTime) {
            endRun();
            runAppendTime = appendTime;
        }
        if (!run.isEmpty() && record.offset() - run.getFirst().offset() >= Integer.MAX_VALUE) {
            endRun(); // the gaps exceed the offset deltas of a batch
        }
        int more =
                Envelopes.size(record)
                        + (run.isEmpty() ? DefaultRecordBatch.RECORD_BATCH_OVERHEAD : 0);
        if (!fits(more)) {
            return false;
        }
        run.add(record);
        records++;
        runBytes += more;
        next = record.offset() + 1;
        return true;
    }

    private void endRun() {
        if (!run.isEmpty()) {
            add(new Piece(run.getFirst().offset(), Envelopes.encode(run)));
            run.clear();
            runBytes = 0;
        }
    }

    private void add(Piece batch) {
        batches.add(batch);
        bytes += batch.bytes().remaining();
    }

    /// How many records those offsets hold, without markers and what compaction has removed.
    public long records() {
        return records;
    }

    /// How many of the requested offsets the batches cover.
    long count() {
        return next - wanted.first();
    }

    @Override
    public int sizeInBytes() {
        return bytes;
    }

    /// Copies the batches, and sets the base offset and the leader epoch of each. A batch's
    /// checksum covers neither field. A consumer uses the epoch to detect truncation.
    @Override
    public void writeTo(ByteBuf target) {
        for (Piece batch : batches) {
            int start = target.writerIndex();
            target.writeBytes(batch.bytes().duplicate())
                    .setLong(start, batch.offset())
                    .setInt(start + Records.LOG_OVERHEAD, epoch);
        }
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("only Kafka's network layer calls this");
    }
}
