package proglog.kafka.fetch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.OffsetRange;

/// Finds the first record with the greatest timestamp of a partition. Not thread-safe.
///
/// Retention, trimming and compaction remove records without updating the time index, so the index
/// has only an upper bound for each span. The search reads the spans in descending order of their
/// bounds, and skips those that cannot beat the best record so far. Usually it reads one span.
final class GreatestTimestamp {

    private final Deadline deadline;
    private Optional<LogRecord> best = Optional.empty();
    private long greatest = RecordBatch.NO_TIMESTAMP;

    /// Searches records, as `Partition.find` does.
    interface Records {
        Optional<LogRecord> find(OffsetRange offsets, Predicate<LogRecord> wanted);
    }

    private GreatestTimestamp(Deadline deadline) {
        this.deadline = deadline;
    }

    /// Searches the offsets `held`. As in Kafka, the timestamp -1 counts, although it stands for
    /// none, and lower ones do not.
    static Optional<LogRecord> find(
            Records records, OffsetRange held, Map<OffsetRange, Long> bounds, Deadline deadline) {
        GreatestTimestamp search = new GreatestTimestamp(deadline);
        List<Map.Entry<OffsetRange, Long>> spans = new ArrayList<>(bounds.entrySet());
        spans.sort(
                Map.Entry.<OffsetRange, Long>comparingByValue()
                        .reversed()
                        .thenComparingLong(span -> span.getKey().first()));
        for (Map.Entry<OffsetRange, Long> span : spans) {
            long first = Math.max(span.getKey().first(), held.first());
            long next = Math.min(span.getKey().next(), held.next());
            if (first < next && search.isBetter(span.getValue(), first)) {
                var _ =
                        records.find(
                                new OffsetRange(first, next),
                                record -> search.see(record) == span.getValue());
            }
        }
        return search.best;
    }

    private boolean isBetter(long timestamp, long offset) {
        return timestamp > greatest
                || (timestamp == greatest && best.filter(one -> offset >= one.offset()).isEmpty());
    }

    // Returns the record's timestamp.
    private long see(LogRecord record) {
        if (deadline.hasPassed()) {
            throw Errors.REQUEST_TIMED_OUT.exception(
                    "the search for the greatest timestamp has timed out");
        }
        long timestamp = Envelopes.timestamp(record);
        if (isBetter(timestamp, record.offset())) {
            greatest = timestamp;
            best = Optional.of(record);
        }
        return timestamp;
    }
}
