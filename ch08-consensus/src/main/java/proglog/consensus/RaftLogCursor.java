package proglog.consensus;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;

/// Follows the records in an engine's log. Not thread-safe.
final class RaftLogCursor implements LogCursor {

    private final CommandLog log;
    private final AppliedRecords records;

    private final Optional<LogExtension> extension;
    private long offset; // of the next record
    private long epoch; // of the entries being read
    private Optional<CommandLog.Entries> entries = Optional.empty();
    private Supplier<Bytes> values = () -> Bytes.EMPTY;
    private long valuesEnd; // the offset after the last of them
    private Instant time = Instant.EPOCH; // of the values

    RaftLogCursor(
            CommandLog log, AppliedRecords records, Optional<LogExtension> extension, long offset) {
        this.extension = extension;
        this.log = log;
        this.records = records;
        this.offset = offset;
    }

    @Override
    public LogRecord next() throws InterruptedException {
        records.mark().awaitReadable(offset);
        if (offset >= valuesEnd) {
            more();
        }
        return new LogRecord(offset++, time, values.get());
    }

    // Raft may replace entries that this cursor has read ahead. The epoch changes before the new
    // ones become readable, so after a change the cursor reads them again.
    private void more() {
        try {
            begin(nextEntry());
        } catch (OffsetOutOfRangeException _) { // the index: retention has deleted it meanwhile
            throw new OffsetOutOfRangeException(offset, records.offsets());
        }
    }

    private StoredEntry nextEntry() {
        if (entries.isPresent() && epoch == log.epoch()) {
            try {
                return readOn();
            } catch (CorruptLogException _) {
                // The corrupt entry may be one without records, which a search passes over.
            }
        }
        reopen();
        return readOn();
    }

    private StoredEntry readOn() {
        StoredEntry entry = entries.orElseThrow().next();
        while (entry.firstOffset() + entry.records() <= offset) {
            entry = entries.orElseThrow().next();
        }
        return entry;
    }

    private void reopen() {
        close();
        epoch = log.epoch();
        entries = Optional.of(log.from(log.indexOf(offset)));
    }

    private void begin(StoredEntry entry) {
        PlacedBatch batch = PlacedBatch.holding(offset, entry, extension);
        time = batch.time();
        values = batch.valuesFrom(offset);
        valuesEnd = batch.offsets().next();
        if (valuesEnd < entry.firstOffset() + entry.records()) {
            close(); // the next values are in the same entry
        }
    }

    @Override
    public boolean isReady() {
        return offset < records.mark().next() || records.mark().isClosed();
    }

    @Override
    public void close() {
        entries.ifPresent(CommandLog.Entries::close);
        entries = Optional.empty();
    }
}
