package proglog.storage;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.HighWaterMark;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.Producers;

/// Gives a group of appends their offsets, writes them to the active segment, syncs and publishes
/// them. [GroupCommit] ensures that only one thread calls it at a time.
///
/// A group is published after it is synced (`fsync`), so no reader sees a record that a power
/// failure could remove. When a write fails, the bytes it left are truncated, so that store, index
/// and offsets agree. When a sync fails, the log is closed for writing (see [WriteState]).
final class LogWriter implements GroupCommit.Writer {

    private static final Logger logger = LoggerFactory.getLogger(LogWriter.class);

    private final InstantSource clock;
    private final Segments segments;
    private final Roller roller;
    private final HighWaterMark mark;
    private final WriteState state;
    private final Producers producers;
    private final FrameEncoder encoder;
    private volatile SegmentedLogConfig config; // written by resizeSegments
    private long lastMillis; // append time of the last record

    LogWriter(
            SegmentedLogConfig config,
            InstantSource clock,
            Roller roller,
            LogLoader.Loaded loaded,
            HighWaterMark mark,
            WriteState state) {
        this.config = config;
        this.clock = clock;
        this.segments = loaded.segments();
        this.roller = roller;
        this.mark = mark;
        this.state = state;
        this.producers = loaded.producers();
        this.encoder = new FrameEncoder(segments.active());
        this.lastMillis = loaded.lastTime().toEpochMilli();
    }

    @Override
    public void write(List<Append> group) {
        Deque<Append> waiting = new ArrayDeque<>(group);
        try {
            while (!waiting.isEmpty() && state.isWritable()) {
                writePart(waiting);
            }
        } catch (RuntimeException | Error e) { // half a frame may have been written
            state.fail("an append failed unexpectedly (" + e + "): open the log again");
            throw e;
        }
        waiting.forEach(append -> append.fail(state.refusal()));
        roller.deleteRemoved();
    }

    /// Writes as many of the waiting appends as fit into the active segment.
    private void writePart(Deque<Append> waiting) {
        List<Append> part = new ArrayList<>();
        long first = segments.active().next();
        try {
            Segment segment = segmentFor(waiting.getFirst());
            first = segment.next();
            encoder.begin(segment, now());
            while (!waiting.isEmpty() && hasRoom(segment, waiting.getFirst())) {
                part.add(waiting.removeFirst());
                place(part.getLast());
            }
            encoder.finish();
            if (config.sync() == SyncPolicy.EVERY_APPEND) {
                segment.store().reserve();
            }
        } catch (IOException e) {
            part.addAll(waiting);
            waiting.clear();
            undo(part, first, e);
            return;
        }
        commit(part, encoder.next());
    }

    private Segment segmentFor(Append append) throws IOException {
        Segment active = segments.active();
        if (active.isEmpty() || !active.isFull(config.maxStoreBytes(), 0, append.frames())) {
            return active; // an empty segment takes a batch of any size
        }
        state.syncFull(active);
        return roller.roll(active);
    }

    /// Rolls to a new segment unless the active one is empty. On failure, the old one stays active.
    void roll() {
        if (!state.isWritable()) {
            throw state.refusal();
        }
        Segment active = segments.active();
        try {
            if (!active.isEmpty()) {
                state.syncFull(active);
                roller.roll(active);
            }
        } catch (IOException e) {
            undo(List.of(), active.next(), e);
            throw new LogUnavailableException(
                    "could not roll to a new segment: " + e.getMessage(), e);
        }
    }

    /// Sets the size at which a segment is full. Any thread may call it.
    void resizeSegments(long maxStoreBytes) {
        config = config.withSegments(maxStoreBytes, config.maxIndexBytes());
    }

    /// Whether the batch fits into the segment after the batches that are already encoded.
    private boolean hasRoom(Segment segment, Append append) {
        boolean isFirst = encoder.next() == segment.next();
        return isFirst
                || !segment.isFull(
                        config.maxStoreBytes(), encoder.pendingBytes(), 1 + append.frames());
    }

    private void place(Append append) throws IOException {
        try {
            Optional<OffsetRange> earlier = producers.find(append.batch().sequence());
            if (earlier.isPresent()) {
                append.place(earlier.get());
                return;
            }
        } catch (OutcomeUnknownException e) {
            append.fail(e);
            return;
        }
        long first = encoder.next();
        encoder.add(append.batch());
        append.place(new OffsetRange(first, encoder.next()));
        producers.remember(append.batch().sequence(), new OffsetRange(first, encoder.next()));
    }

    private void commit(List<Append> part, long next) {
        Segment segment = segments.active();
        try {
            if (config.sync() == SyncPolicy.EVERY_APPEND) {
                state.sync(segment);
            }
        } catch (IOException e) {
            forEachUndone(
                    part,
                    append ->
                            append.fail(
                                    new OutcomeUnknownException(
                                            "written, but the sync failed", e)));
            return;
        }
        segment.publish(next);
        mark.moveTo(next);
        forEachUndone(part, Append::succeed);
    }

    private void undo(List<Append> part, long first, IOException cause) {
        if (cause instanceof FailedSyncException) { // the new segment may or may not be on the disk
            state.failSync(cause);
        }
        try {
            producers.forgetFrom(first);
            if (!state.hasFailed()) { // else a sync failed, and nothing was written after it
                segments.active().discard();
                roller.deleteUnfinished();
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
            state.fail(
                    "a failed write could not be undone ("
                            + e.getMessage()
                            + "): open the log again");
            forEachUndone(
                    part,
                    append ->
                            append.fail(
                                    new OutcomeUnknownException(
                                            "a write failed and could not be undone", cause)));
            return;
        }
        String message = "nothing was appended: " + cause.getMessage();
        forEachUndone(part, append -> append.fail(new LogUnavailableException(message, cause)));
    }

    private static void forEachUndone(List<Append> part, Consumer<Append> action) {
        part.stream().filter(append -> append.state() != Append.State.DONE).forEach(action);
    }

    /// Syncs the log and appends a sync marker, an empty frame that records the sync.
    void writeSyncMarker() throws IOException {
        Segment active = segments.active();
        state.sync(active);
        if (active.endsWithSyncMarker()) {
            return;
        }
        try {
            encoder.writeSyncMarker(active, now());
            active.publishSyncMarker();
            active.store().cutReserve();
            active.store().force();
        } catch (IOException e) { // no record is lost, but a corrupt last batch would look torn
            logger.warn("{} is closed without a sync marker", active.store().path(), e);
        }
    }

    /// Drops the producers' batches at `offset` and above, because their records were deleted.
    void forgetFrom(long offset) {
        producers.forgetFrom(offset);
    }

    private long now() {
        Instant now = clock.instant();
        lastMillis = Math.max(lastMillis, now.toEpochMilli());
        return lastMillis;
    }
}
