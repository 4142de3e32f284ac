package proglog.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.grpc.cli.ShownRecord;
import proglog.topics.TopicServer;

/// Finds the newest records of a topic that match a query. For one thread, and one search.
///
/// It merges the partitions backwards, and always continues in the partition whose unread records
/// may be the newest. It holds one window of one partition in memory, and the page. When its time
/// is up, it returns the matches so far and a cursor from which the next request continues.
final class TopicSearch {

    private static final int FILTERED_WINDOW = 256;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private final TopicQuery query;
    private final NavigableMap<TopicCursor, TopicRecord> found = new TreeMap<>();
    // Each reader by the oldest record that it has returned.
    private final NavigableMap<TopicCursor, BackwardReader> readers = new TreeMap<>();
    private final SortedSet<Integer> unavailable = new TreeSet<>();

    /// @param records newest first
    /// @param cursor where to continue; empty if there are no older records
    /// @param reached the cursor's time, in milliseconds since 1970; 0 without a cursor
    /// @param unavailable the partitions that could not be read, whose records may be missing
    record Page(
            List<TopicRecord> records, String cursor, long reached, List<Integer> unavailable) {}

    TopicSearch(TopicQuery query) {
        this.query = query;
    }

    /// Reads one window of each of the `partitions`, so that every request makes progress, and then
    /// searches for `time` at most.
    ///
    /// @param partitions logs of envelopes by their number; empty for one that cannot be reached
    Page find(Map<Integer, Optional<CommitLog>> partitions, Duration time) {
        Deadline start = Deadline.after(START_TIMEOUT);
        int window =
                query.filter().isEmpty() ? query.count() / partitions.size() + 1 : FILTERED_WINDOW;
        var opened =
                PartitionsOfTopic.each(
                        List.copyOf(partitions.keySet()),
                        number ->
                                partitions
                                        .getOrDefault(number, Optional.empty())
                                        .filter(_ -> !start.hasPassed())
                                        .map(log -> open(number, log, window)));
        opened.forEach((number, reader) ->
                reader.flatMap(one -> one)
                        .filter(_ -> !start.hasPassed())
                        .ifPresentOrElse(one -> read(number, one), () -> unavailable.add(number)));
        Deadline deadline = Deadline.after(time);
        while (!readers.isEmpty() && isWanted(readers.lastKey()) && !deadline.hasPassed()) {
            Map.Entry<TopicCursor, BackwardReader> newest = readers.pollLastEntry();
            read(newest.getKey().partition(), newest.getValue());
        }
        return page();
    }

    private BackwardReader open(int partition, CommitLog log, int window) {
        long before =
                query.cursor()
                        .map(cursor -> cursor.offsetIn(partition, log))
                        .orElse(query.beforeOffset());
        return new BackwardReader(log, before, window);
    }

    private void read(int partition, BackwardReader reader) {
        // Local reads never block, and nothing preempts a virtual thread: let clients' calls run.
        LockSupport.parkNanos(1);
        try {
            List<LogRecord> records = reader.previous();
            records.forEach(record -> offer(TopicCursor.of(partition, record), record));
            if (!reader.isDone()) {
                readers.put(TopicCursor.of(partition, records.getLast()), reader);
            }
        } catch (CommitLogException _) {
            unavailable.add(partition);
        }
    }

    private void offer(TopicCursor place, LogRecord envelope) {
        if (isWanted(place)) {
            ShownRecord record = TopicServer.opened(envelope);
            if (query.filter().matches(record)) {
                found.put(place, TopicRecord.brief(place.partition(), record));
            }
            if (found.size() > query.count() + 1) {
                found.pollFirstEntry();
            }
        }
    }

    // One match beyond the page shows that there is another page.
    private boolean isWanted(TopicCursor place) {
        return found.size() <= query.count() || place.compareTo(found.firstKey()) > 0;
    }

    private Page page() {
        Optional<TopicCursor> cursor =
                Optional.ofNullable(readers.lastEntry()).map(Map.Entry::getKey);
        // An unread record may be newer than these matches. The next request finds them again.
        cursor.ifPresent(reached -> found.headMap(reached).clear());
        if (found.size() > query.count()) {
            found.pollFirstEntry();
            cursor = Optional.of(found.firstKey());
        }
        return new Page(
                List.copyOf(found.descendingMap().values()),
                cursor.map(TopicCursor::text).orElse(""),
                cursor.map(reached -> reached.time().toEpochMilli()).orElse(0L),
                List.copyOf(unavailable));
    }
}
