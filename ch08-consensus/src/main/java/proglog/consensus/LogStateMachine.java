package proglog.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerSequence;
import proglog.Producers;

/// The state of the log on each node: the next offset, the latest batches of each producer, and the
/// positions that consumers saved. Thread-safe; only one thread applies commands.
///
/// A batch gets its offsets by counting: every node applies the same commands in the same order, so
/// a record has the same offset on all of them.
///
/// ```
///   snapshot: | version 2: 1 byte | next offset: 8 | last time: 8 | producers | positions |
///             | 1: 1 byte | recent producers | times of the positions |
/// ```
///
/// A snapshot of version 1 has no positions, and is still readable. Earlier releases neither write
/// nor read the second line.
final class LogStateMachine implements StateMachine<OffsetRange> {

    private static final byte VERSION = 2;
    private static final byte WITHOUT_POSITIONS = 1;
    private static final byte WITH_TIMES = 1;

    final AgeLimits ageLimits = new AgeLimits();
    private final AppliedRecords records;
    private final ReentrantLock lock = new ReentrantLock();
    private final Producers producers = new Producers(); // written under lock
    private final RecentProducers recent = new RecentProducers(ageLimits); // written under lock
    private final SavedPositions positions = new SavedPositions(); // written under lock
    private volatile long nextOffset; // written under lock
    private volatile long lastTimeNanos; // written under lock

    /// @param records stores the records of the applied batches
    LogStateMachine(AppliedRecords records) {
        this.records = records;
    }

    @Override
    public OffsetRange apply(long index, Bytes command) {
        OffsetRange offsets =
                PositionCommand.isPositionCommand(command)
                        ? save(PositionCommand.decode(command))
                        : append(index, BatchCommand.decode(command));
        // Call this outside the lock, because the woken threads may call back.
        records.applied(nextOffset);
        return offsets;
    }

    private OffsetRange save(PositionCommand position) {
        lock.lock();
        try {
            positions.save(position, lastTimeNanos);
            return new OffsetRange(nextOffset, nextOffset);
        } finally {
            lock.unlock();
        }
    }

    private OffsetRange append(long index, BatchCommand batch) {
        lock.lock();
        try {
            OffsetRange offsets = count(index, batch);
            recent.remember(batch.sequence(), offsets, lastTimeNanos);
            return offsets;
        } finally {
            lock.unlock();
        }
    }

    private OffsetRange count(long index, BatchCommand batch) {
        lock.lock();
        try {
            Optional<OffsetRange> earlier = earlier(batch.sequence());
            if (earlier.isPresent()) {
                return earlier.get();
            }
            OffsetRange offsets = new OffsetRange(nextOffset, nextOffset + batch.count());
            records.apply(index, offsets, batch);
            producers.remember(batch.sequence(), offsets);
            lastTimeNanos = Math.max(lastTimeNanos, batch.timeNanos());
            nextOffset = offsets.next();
            return offsets;
        } finally {
            lock.unlock();
        }
    }

    // The leader checked for duplicates before it proposed. So a batch that is older than the
    // remembered batches, or comes from an evicted producer, is new.
    private Optional<OffsetRange> earlier(ProducerSequence sequence) {
        if (records.keepsEveryCommand()) {
            return Optional.empty();
        }
        try {
            return producers.find(sequence);
        } catch (OutcomeUnknownException _) {
            return Optional.empty();
        }
    }

    @Override
    public Measure measure(Bytes command) {
        if (PositionCommand.isPositionCommand(command)) {
            return Measure.NOTHING;
        }
        BatchCommand batch = BatchCommand.decode(command);
        return new Measure(batch.count(), batch.timeNanos());
    }

    /// The offsets of the batch with `sequence`, if it was applied. Fails with
    /// [OutcomeUnknownException] if it is too old to be remembered.
    Optional<OffsetRange> find(ProducerSequence sequence) {
        if (sequence.isNone()) {
            return Optional.empty();
        }
        lock.lock();
        try {
            return recent.find(sequence, producers);
        } finally {
            lock.unlock();
        }
    }

    RecentProducers recent() {
        return recent;
    }

    /// The latest applied position of `name`.
    OptionalLong position(String name) {
        return positions(saved -> saved.find(name));
    }

    /// The id of the log, or 0. It takes no lock: each request asks, and must not wait for a disk.
    long logId() {
        return positions.find(SavedPositions.LOG_ID).orElse(0);
    }

    /// The latest applied positions of all names.
    Map<String, Long> positions() {
        return positions(SavedPositions::all);
    }

    /// What `query` finds in the applied positions.
    <T> T positions(Function<SavedPositions, T> query) {
        lock.lock();
        try {
            return query.apply(positions);
        } finally {
            lock.unlock();
        }
    }

    /// The offset of the next record to be applied.
    long nextOffset() {
        return nextOffset;
    }

    /// The time of the last applied record.
    long lastTimeNanos() {
        return lastTimeNanos;
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        records.sync();
        // No lock is needed: only the calling thread changes the state, and appends need not wait
        // for the disk.
        DataOutputStream out = new DataOutputStream(target);
        out.writeByte(VERSION);
        out.writeLong(nextOffset);
        out.writeLong(lastTimeNanos);
        producers.writeTo(out);
        positions.writeTo(out);
        out.writeByte(WITH_TIMES);
        recent.writeTo(out);
        positions.writeTimesTo(out);
        out.flush();
    }

    @Override
    public void restore(InputStream source) throws IOException {
        DataInputStream in = new DataInputStream(source);
        byte version = in.readByte();
        if (version != VERSION && version != WITHOUT_POSITIONS) {
            throw new IOException(
                    "a snapshot of a log of version %s, only versions %s and %s can be read"
                            .formatted(version, WITHOUT_POSITIONS, VERSION));
        }
        lock.lock();
        try {
            nextOffset = in.readLong();
            lastTimeNanos = in.readLong();
            producers.readFrom(in);
            if (version == WITHOUT_POSITIONS) {
                positions.clear();
            } else {
                positions.readFrom(in);
            }
            recent.clear();
            if (in.read() == WITH_TIMES) {
                recent.readFrom(in);
                positions.readTimesFrom(in);
            } else {
                positions.date(lastTimeNanos);
            }
        } finally {
            lock.unlock();
        }
        records.restored(nextOffset);
    }
}
