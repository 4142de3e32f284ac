package proglog.consensus.records;

import java.time.Instant;
import java.util.Optional;
import proglog.CorruptLogException;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.consensus.BatchCommand;
import proglog.consensus.CommandLog;
import proglog.consensus.StoredEntry;

/// Follows the records in an engine's log. For one thread only.
final class RaftLogCursor implements LogCursor {

    private final CommandLog log;
    private final AppliedRecords records;

    private long offset; // of the next record
    private long epoch; // of the entries being read
    private Optional<CommandLog.Entries> entries = Optional.empty();
    private Optional<BatchCommand.Values> values = Optional.empty();
    private Instant time = Instant.EPOCH; // of the values

    RaftLogCursor(CommandLog log, AppliedRecords records, long offset) {
        this.log = log;
        this.records = records;
        this.offset = offset;
    }

    @Override
    public LogRecord next() throws InterruptedException {
        records.mark().awaitReadable(offset);
        BatchCommand.Values from =
                values.isPresent() && values.get().hasNext() ? values.get() : more();
        return new LogRecord(offset++, time, from.next());
    }

    // Raft may replace entries that this cursor has read ahead. The epoch changes before the new
    // ones become readable, so after a change the cursor reads them again.
    private BatchCommand.Values more() {
        try {
            return begin(PlacedBatch.holding(offset, nextEntry()));
        } catch (OffsetOutOfRangeException _) { // the index: retention has deleted it meanwhile
            throw new OffsetOutOfRangeException(offset, records.offsets());
        }
    }

    private StoredEntry nextEntry() {
        if (entries.isPresent() && epoch == log.epoch()) {
            try {
                return readOn();
            } catch (CorruptLogException _) {
                // The damaged entry may be one without records, which a search passes over.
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

    private BatchCommand.Values begin(PlacedBatch batch) {
        time = batch.time();
        BatchCommand.Values all =
                batch.batch().valuesFrom((int) (offset - batch.offsets().first()));
        values = Optional.of(all);
        return all;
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
