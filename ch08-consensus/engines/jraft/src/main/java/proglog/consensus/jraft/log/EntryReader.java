package proglog.consensus.jraft.log;

import java.util.Optional;
import java.util.function.BiFunction;
import proglog.LogCursor;
import proglog.LogUnavailableException;
import proglog.consensus.CommandLog;
import proglog.consensus.StoredEntry;
import proglog.storage.SegmentedLog;

/// Reads entries in order: the newest from memory, the others in large reads from the disk. Not
/// thread-safe.
final class EntryReader implements CommandLog.Entries {

    private final RaftLog entries;
    private final BiFunction<SegmentedLog, Long, LogCursor> cursors;
    private long index; // of the next entry
    private Optional<OpenCursor> current = Optional.empty();
    private Optional<RaftEntry> lastFromDisk = Optional.empty();

    /// A cursor and its log, which may be replaced meanwhile.
    private record OpenCursor(SegmentedLog log, LogCursor cursor, long next) {}

    EntryReader(RaftLog entries, long index, BiFunction<SegmentedLog, Long, LogCursor> cursors) {
        this.cursors = cursors;
        this.entries = entries;
        this.index = index;
    }

    @Override
    public StoredEntry next() {
        entries.requireHeld(index);
        RaftEntry entry = entries.newest(index).orElseGet(this::read);
        index++;
        entries.readActivity().read();
        return entry.stored();
    }

    private RaftEntry read() {
        return entries.read(log -> {
            LogCursor cursor = cursorAt(log);
            try {
                RaftEntry entry = RaftEntry.decode(index, cursor.next().value());
                current = Optional.of(new OpenCursor(log, cursor, index + 1));
                lastFromDisk = Optional.of(entry);
                return entry;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new LogUnavailableException("interrupted while reading entry " + index);
            }
        });
    }

    private LogCursor cursorAt(SegmentedLog log) {
        Optional<OpenCursor> fitting =
                current.filter(known -> known.log() == log && known.next() == index);
        if (fitting.isPresent()) {
            return fitting.get().cursor();
        }
        closeCursor();
        LogCursor cursor = cursors.apply(log, index);
        current = Optional.of(new OpenCursor(log, cursor, -1)); // to close it after a failure, too
        return cursor;
    }

    @Override
    public void close() {
        lastFromDisk.ifPresent(last -> entries.search().noteStop(last.index(), last.header()));
        lastFromDisk = Optional.empty();
        closeCursor();
    }

    private void closeCursor() {
        current.ifPresent(open -> open.cursor().close());
        current = Optional.empty();
    }
}
