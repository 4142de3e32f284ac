package proglog.console;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.http.Request;
import proglog.http.Response;
import proglog.loadbalance.PositionList;

/// `GET /console/positions`: how far the consumers have read that saved their positions in the
/// cluster. Thread-safe.
///
/// @param positions lists the saved positions
/// @param log the log that the consumers read
record PositionsRoute(
        Function<Deadline, PositionList> positions, CommitLog log, RecordOutcomes outcomes) {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_SHOWN = 100;

    /// @param name the consumer's name
    /// @param position the offset of the record that it reads next
    /// @param lag how many records the log has from there on
    /// @param owner its principal; empty if it has none
    private record Position(String name, long position, long lag, String owner) {}

    /// @param isKnown false while the cluster has no majority to ask
    /// @param count the number of all consumers
    /// @param consumers those that lag most
    private record Consumers(boolean isKnown, int count, List<Position> consumers) {}

    Response read(Request request) {
        return LogResponses.json(this::consumers);
    }

    // A page asks again and again, and a browser would report each failure: an election is none.
    private Consumers consumers() {
        try {
            return consumers(positions.apply(Deadline.after(TIMEOUT)));
        } catch (LogUnavailableException _) {
            return new Consumers(false, 0, List.of());
        }
    }

    private Consumers consumers(PositionList list) {
        List<PositionList.Entry> saved = list.current();
        LongUnaryOperator lags = outcomes.lags(log.offsets()); // later than the positions
        List<Position> most =
                saved.stream()
                        .map(one ->
                                new Position(
                                        one.name(),
                                        one.offset(),
                                        lags.applyAsLong(one.offset()),
                                        one.owner()))
                        .sorted(
                                Comparator.comparingLong(Position::lag)
                                        .reversed()
                                        .thenComparing(Position::name))
                        .limit(MAX_SHOWN)
                        .toList();
        return new Consumers(true, saved.size(), most);
    }
}
