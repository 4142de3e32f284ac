package proglog.consensus.jraft.log;

import static proglog.storage.SegmentedLogConfig.FOREVER;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.storage.SealedStore;

/// Logs whose segments end where a test says. The entry at index `i` has the record at offset `i -
/// 1`, which was appended at nanosecond `i`. Immutable.
public final class RetainedLogs {

    static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(0, 1_000));

    private static final long SEGMENT_BYTES = 10_000_000;

    private RetainedLogs() {}

    public static RaftLog open(Path directory) {
        var unlimited = new RaftLogSettings(SEGMENT_BYTES, Long.MAX_VALUE, FOREVER);
        return Logs.open(directory, unlimited, CLOCK);
    }

    public static void limitSize(RaftLog log, long bytes) {
        log.change(new RaftLogSettings(SEGMENT_BYTES, bytes, FOREVER));
    }

    public static void limitAge(RaftLog log, Duration age) {
        log.change(new RaftLogSettings(SEGMENT_BYTES, Long.MAX_VALUE, age));
    }

    /// Appends `count` commands of `bytes` to the active segment, each in a frame of its own.
    public static void appendEach(RaftLog log, int count, int bytes) {
        log.files().resizeSegments(SEGMENT_BYTES);
        for (int i = 0; i < count; i++) {
            log.append(List.of(Logs.data(log.nextIndex(), 1, 1, (int) log.nextIndex(), bytes)));
        }
    }

    /// Appends as [#appendEach] does, and begins a new segment.
    public static void sealSegment(RaftLog log, int count, int bytes) {
        appendEach(log, count, bytes);
        log.files().roll();
    }

    /// Gives `log` its first compacted part, for the records below `offset`.
    static SealedStore compact(RaftLog log, long offset) throws IOException {
        writeCompacted(log.front().file(), offset);
        log.front().load();
        return log.front().compacted().orElseThrow();
    }

    static void writeCompacted(Path file, long offset) throws IOException {
        try (SealedStore.Writer writer = SealedStore.Writer.create(file)) {
            writer.seal(new OffsetRange(0, offset), Bytes.utf8("summary"));
        }
    }
}
