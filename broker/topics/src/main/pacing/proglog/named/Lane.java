package proglog.named;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import proglog.BackgroundFailures;

/// Runs steps of one kind, a limited number at a time, and the most urgent first. Thread-safe.
///
/// Under overload, a thousand steps at once would all time out, and begin again. A few at a time
/// finish. A step that outlasts the lane's patience no longer counts, so that steps which hang stop
/// no others. Steps run on platform threads, because a hung disk would block a virtual thread's
/// carrier.
final class Lane {

    // For each waiting step, so that sorting takes a small part of the time.
    private static final long SORT_PAUSE_NANOS = 200_000;

    private static final Duration LONGEST_PROBE = Duration.ofSeconds(1);
    private static final long LATE_NANOS = Duration.ofMillis(50).toNanos();

    private record Step(Supplier<Urgency> urgency, Runnable work, CompletableFuture<Void> end) {}

    private final String name;
    private final int narrowest;
    private final int widest;
    private final long patienceNanos;
    // Guarded by this.
    private final List<Step> waiting = new ArrayList<>();
    private final Map<Thread, Long> running = new HashMap<>(); // with the time when its step began
    private int width;
    private boolean isHeld;
    private long sortedNanos;
    private int sorted; // how many of the waiting steps are in the order of their urgency

    Lane(String name, int width, Duration patience) {
        this(name, width, width, patience);
    }

    /// A lane for steps that need the CPUs. After each step its thread queues up behind the node's
    /// requests, which run on virtual threads. While that takes long the lane narrows, because more
    /// steps would only delay those requests.
    Lane(String name, int narrowest, int widest, Duration patience) {
        this.name = name;
        this.narrowest = narrowest;
        this.widest = widest;
        this.width = narrowest;
        this.patienceNanos = patience.toNanos();
    }

    /// Runs `work` when it is its turn. The result completes when `work` has ended.
    ///
    /// @param urgency may change while the step waits, and must not block
    CompletableFuture<Void> add(Supplier<Urgency> urgency, Runnable work) {
        Step step = new Step(urgency, work, new CompletableFuture<>());
        synchronized (this) {
            waiting.add(step);
        }
        advance();
        return step.end();
    }

    /// Begins no step until the result has run.
    synchronized Runnable hold() {
        isHeld = true;
        return () -> {
            synchronized (this) {
                isHeld = false;
            }
            advance();
        };
    }

    /// Begins the steps for which there is room. A step that hangs makes room only with a call.
    void advance() {
        for (var next = recruit(); next.isPresent(); next = recruit()) {
            next.get().start();
        }
    }

    private synchronized Optional<Thread> recruit() {
        return next().map(first -> {
            Thread thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> work(first));
            running.put(thread, System.nanoTime());
            return thread;
        });
    }

    private void work(Step first) {
        for (Optional<Step> step = Optional.of(first); step.isPresent(); step = goOn()) {
            try {
                step.get().work().run();
                step.get().end().complete(null);
            } catch (RuntimeException | Error failure) {
                BackgroundFailures.report(name, failure);
                step.get().end().completeExceptionally(failure);
            }
            if (narrowest < widest && hasWaiting()) {
                adapt();
            }
        }
    }

    private void adapt() {
        long before = System.nanoTime();
        try {
            var _ = Thread.ofVirtual().name(name).start(() -> {}).join(LONGEST_PROBE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        boolean isLate = System.nanoTime() - before > LATE_NANOS;
        synchronized (this) {
            width = Math.clamp(isLate ? width / 2 : width + 1, narrowest, widest);
        }
        advance();
    }

    private synchronized Optional<Step> goOn() {
        running.remove(Thread.currentThread());
        Optional<Step> next = next();
        next.ifPresent(_ -> running.put(Thread.currentThread(), System.nanoTime()));
        return next;
    }

    private Optional<Step> next() {
        long now = System.nanoTime();
        if (isHeld
                || waiting.isEmpty()
                || running.values().stream().filter(began -> now - began < patienceNanos).count()
                        >= width) {
            return Optional.empty();
        }
        if (sorted == 0 || now - sortedNanos >= SORT_PAUSE_NANOS * waiting.size()) {
            sort();
            sortedNanos = now;
        }
        sorted--;
        return Optional.of(waiting.removeFirst());
    }

    // Each urgency is asked once, because it may change meanwhile. Equal steps keep their order.
    private void sort() {
        NavigableMap<Urgency, List<Step>> byUrgency = new TreeMap<>();
        waiting.forEach(step ->
                byUrgency.computeIfAbsent(step.urgency().get(), _ -> new ArrayList<>()).add(step));
        waiting.clear();
        byUrgency.descendingMap().values().forEach(waiting::addAll);
        sorted = waiting.size();
    }

    private synchronized boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /// Whether more steps wait than can ever run at once.
    synchronized boolean isCrowded() {
        return waiting.size() > widest;
    }

    /// Whether no step waits or runs.
    synchronized boolean isIdle() {
        return waiting.isEmpty() && running.isEmpty();
    }
}
