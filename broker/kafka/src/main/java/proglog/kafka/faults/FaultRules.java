package proglog.kafka.faults;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// The fault rules of a node. Of those that choose a request, the oldest applies. A rule that is
/// used up stays, with its hits, until it is removed. Thread-safe.
public final class FaultRules {

    private static final int MOST = 1000;

    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private int lastId; // guarded by this

    /// @param removed ends the delays of this rule
    record Entry(int id, FaultRule rule, AtomicInteger hits, CountDownLatch removed) {

        boolean isLive() {
            return hits.get() < limit();
        }

        private boolean hit() {
            return hits.getAndUpdate(before -> before < limit() ? before + 1 : before) < limit();
        }

        private int limit() {
            return rule.times().orElse(Integer.MAX_VALUE);
        }
    }

    synchronized Entry add(FaultRule rule) {
        for (Entry earlier : entries) {
            if (earlier.rule().hides(rule)) {
                throw new IllegalArgumentException(
                        "rule %s takes all those requests until it is removed; remove it first"
                                .formatted(earlier.id()));
            }
        }
        if (entries.size() >= MOST) {
            throw new IllegalArgumentException("there are %s rules; remove some".formatted(MOST));
        }
        Entry entry = new Entry(++lastId, rule, new AtomicInteger(), new CountDownLatch(1));
        entries.add(entry);
        return entry;
    }

    List<Entry> all() {
        return List.copyOf(entries);
    }

    void remove(Entry entry) {
        entries.remove(entry);
        entry.removed().countDown();
    }

    /// Counts a hit for the oldest live rule that `chooses`, and returns that rule.
    Optional<Entry> strike(Predicate<FaultRule> chooses) {
        for (Entry entry : entries) {
            if (entry.isLive() && chooses.test(entry.rule()) && entry.hit()) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }
}
