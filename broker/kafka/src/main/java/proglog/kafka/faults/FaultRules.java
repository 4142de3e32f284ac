package proglog.kafka.faults;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The fault rules of a node. Of those that choose a request, the oldest applies. A rule that is
/// used up stays, with its hits, until it is removed. Thread-safe.
final class FaultRules {

    private static final int MOST = 1000;

    private final Consumer<Strike> report;
    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private int lastId; // guarded by this

    /// @param removed ends the delays of this rule
    record Entry(
            int id, FaultRule rule, AtomicInteger hits, CompletableFuture<@Nullable Void> removed) {

        boolean isLive() {
            return hits.get() < limit();
        }

        private int limit() {
            return rule.times().orElse(Integer.MAX_VALUE);
        }

        String name() {
            return "fault rule " + id;
        }
    }

    /// @param report gets the first hit of each rule
    FaultRules(Consumer<Strike> report) {
        this.report = report;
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
        Entry entry = new Entry(++lastId, rule, new AtomicInteger(), new CompletableFuture<>());
        entries.add(entry);
        return entry;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    List<Entry> all() {
        return List.copyOf(entries);
    }

    void remove(Entry entry) {
        entries.remove(entry);
        entry.removed().complete(null);
    }

    /// Counts a hit for the oldest live rule that `chooses`, and returns that rule.
    Optional<Entry> strike(Predicate<FaultRule> chooses) {
        for (Entry entry : entries) {
            if (entry.isLive() && chooses.test(entry.rule()) && hit(entry)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    private boolean hit(Entry entry) {
        int before = entry.hits().getAndUpdate(hits -> hits < entry.limit() ? hits + 1 : hits);
        if (before == 0) {
            FaultRule rule = entry.rule();
            report.accept(
                    new Strike(
                            "%s has struck: %s on %s"
                                    .formatted(entry.name(), rule.action(), rule.choice().words()),
                            ""));
        }
        return before < entry.limit();
    }
}
