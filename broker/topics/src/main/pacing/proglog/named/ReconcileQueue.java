package proglog.named;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import proglog.Deadline;

/// The partitions that the reconciler has taken from the [Agenda], and looks at in passes. Not
/// thread-safe.
///
/// On busy CPUs, a look at each of a thousand partitions takes seconds, and a partition needs
/// several looks until it has a leader. So a pass ends early, and the next one begins with the
/// partitions in use.
final class ReconcileQueue {

    /// A pass looks at so many partitions, however long that takes.
    static final int FEW = 64;

    private record Addition(long number, Runnable whenDone) {}

    private final Duration slice;
    private final SequencedMap<Long, Long> waiting = new LinkedHashMap<>(); // with their additions
    private final Deque<Addition> additions = new ArrayDeque<>();
    private long added;

    /// @param slice how long a pass may take
    ReconcileQueue(Duration slice) {
        this.slice = slice;
    }

    /// Adds `ids`, and makes one pass. An id that waits already keeps its place.
    ///
    /// @param isUrgent whether one of `ids` goes before all others
    /// @param whenDone runs once `look` has had all `ids`, and all that were added before
    void runPass(
            Collection<Long> ids, LongPredicate isUrgent, LongConsumer look, Runnable whenDone) {
        additions.add(new Addition(++added, whenDone));
        ids.forEach(id -> waiting.putIfAbsent(id, added));
        for (long id : waiting.size() > FEW ? ids : List.<Long>of()) {
            if (isUrgent.test(id)) {
                waiting.remove(id);
                look.accept(id);
            }
        }

        Deadline end = Deadline.after(slice);
        for (int looks = 0; !waiting.isEmpty() && (looks < FEW || !end.hasPassed()); looks++) {
            look.accept(waiting.pollFirstEntry().getKey());
        }

        long oldest = waiting.isEmpty() ? Long.MAX_VALUE : waiting.firstEntry().getValue();
        while (!additions.isEmpty() && additions.getFirst().number() < oldest) {
            additions.removeFirst().whenDone().run();
        }
    }

    /// Whether no partition waits for a look.
    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
