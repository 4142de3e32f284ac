package proglog.consensus;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.Consistency;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.observability.LogFailures;

/// Reads records from this node's disk, and those that are corrupt there from another node.
/// Thread-safe.
///
/// The file stays corrupt, so the node logs and counts the corruption as if the read had failed.
public final class ReplicaReads {

    private static final Logger logger = LoggerFactory.getLogger(ReplicaReads.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5); // for each other node

    // A cursor fetches about one batch, and then tries this node's disk again.
    private static final int MAX_RECORDS = 10_000;
    private static final int MAX_BYTES = 1024 * 1024;

    private final AppliedRecords records;
    private final Supplier<List<CommitLog>> others;
    private final LogFailures failures;
    private final AtomicReference<String> logged = new AtomicReference<>("");

    /// @param others the logs of the other voters, which read only their own disks
    public ReplicaReads(
            AppliedRecords records, Supplier<List<CommitLog>> others, LogFailures failures) {
        this.records = records;
        this.others = others;
        this.failures = failures;
    }

    public LogRecord read(long offset, Deadline deadline) {
        try {
            return records.read(offset);
        } catch (CorruptLogException damage) {
            return find(other -> read(other, offset, deadline), damage).record();
        }
    }

    private static LogRecord read(CommitLog other, long offset, Deadline deadline) {
        return other.read(offset, Consistency.atLeast(offset), deadline.atMost(TIMEOUT));
    }

    // The record at `offset`, or the next one if compaction has left a gap there.
    private static LogRecord firstFrom(CommitLog other, long offset) {
        try {
            return read(other, offset, Deadline.never());
        } catch (OffsetOutOfRangeException gap) {
            if (!other.offsets().contains(offset)) {
                throw gap;
            }
            return read(other, gap.range().first(), Deadline.never());
        }
    }

    public LogCursor follow(long offset) {
        return new ReplicaCursor(records.follow(offset), offset);
    }

    /// A record, and the log that has it whole.
    private record Replica(LogRecord record, CommitLog log) {}

    // Throws `damage` if no other node returns the record.
    private Replica find(Function<CommitLog, LogRecord> reading, CorruptLogException damage) {
        for (CommitLog other : others.get()) {
            try {
                LogRecord record = reading.apply(other);
                report(damage);
                return new Replica(record, other);
            } catch (CommitLogException failure) {
                damage.addSuppressed(failure);
            }
        }
        throw damage;
    }

    private void report(CorruptLogException damage) {
        failures.count("read", damage);
        String place = String.valueOf(damage.getMessage());
        if (!Objects.equals(logged.getAndSet(place), place)) {
            logger.error(
                    "a local record is corrupt and was read from another node instead; to repair"
                            + " it, restart this node with an empty data directory: {}",
                    place);
        }
    }

    // Some of the records from `offset` on that are readable on this node; maybe none.
    private List<LogRecord> fetch(CommitLog other, long offset) throws InterruptedException {
        long end = records.mark().next();
        List<LogRecord> found = new ArrayList<>();
        try (LogCursor cursor = other.follow(offset)) {
            long bytes = 0;
            for (long at = offset;
                    at < end && found.size() < MAX_RECORDS && bytes < MAX_BYTES;
                    at = found.getLast().offset() + 1) {
                Optional<LogRecord> next = cursor.poll(TIMEOUT);
                if (next.isEmpty()) {
                    break;
                }
                found.add(next.get());
                bytes += next.get().value().length();
            }
        } catch (CommitLogException _) {
            // The next record comes from this disk, or from yet another node.
        }
        return found;
    }

    /// Not thread-safe.
    private final class ReplicaCursor implements LogCursor {

        private final Deque<LogRecord> fetched = new ArrayDeque<>();
        private LogCursor local; // stands after the fetched records
        private long offset; // of its next record

        ReplicaCursor(LogCursor local, long offset) {
            this.local = local;
            this.offset = offset;
        }

        @Override
        public LogRecord next() throws InterruptedException {
            if (!fetched.isEmpty()) {
                return fetched.remove();
            }
            try {
                LogRecord record = local.next();
                offset = record.offset() + 1;
                return record;
            } catch (CorruptLogException damage) {
                return pass(damage);
            }
        }

        private LogRecord pass(CorruptLogException damage) throws InterruptedException {
            Replica whole = find(other -> firstFrom(other, offset), damage);
            List<LogRecord> more = fetch(whole.log(), whole.record().offset() + 1);
            long next = (more.isEmpty() ? whole.record() : more.getLast()).offset() + 1;
            LogCursor behind = records.follow(next);
            local.close();
            local = behind;
            offset = next;
            fetched.addAll(more);
            return whole.record();
        }

        @Override
        public boolean isReady() {
            return !fetched.isEmpty() || local.isReady();
        }

        @Override
        public void close() {
            local.close();
        }
    }
}
