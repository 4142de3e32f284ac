package proglog.named;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import proglog.BackgroundFailures;

/// What other threads share with the [Reconciler]'s: the events that they have for the core, and
/// the [Standing]s that it has published. Thread-safe.
final class CoreLink {

    private final long originNanos = System.nanoTime();
    private final BlockingQueue<Supplier<Optional<NodeEvent>>> events = new LinkedBlockingQueue<>();
    private final Set<NodeEvent> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Long, Standing> standings = new ConcurrentHashMap<>();
    private final Set<Long> awake = ConcurrentHashMap.newKeySet();
    private volatile Standing.OfNode ofNode = new Standing.OfNode(false, false, false, Map.of());

    /// The core's time for the time `nanos` of [System#nanoTime].
    long time(long nanos) {
        return nanos - originNanos;
    }

    void post(NodeEvent event) {
        events.add(() -> Optional.of(event));
    }

    /// Posts the event that `event` returns when it is its turn.
    void postLatest(Supplier<NodeEvent> event) {
        events.add(() -> Optional.of(event.get()));
    }

    /// Posts `event`, unless an equal one waits.
    void postOnce(NodeEvent event) {
        if (waiting.add(event)) {
            events.add(() -> Optional.of(event).filter(waiting::remove));
        }
    }

    /// Causes a tick, before which the core gets the catalogue.
    void wakeUp() {
        events.add(Optional::empty);
    }

    /// Gives `handler` the events so far, and waits for the first until the core's time `nanos`.
    void take(long nanos, Consumer<NodeEvent> handler) throws InterruptedException {
        List<Supplier<Optional<NodeEvent>>> taken = new ArrayList<>();
        Optional.ofNullable(events.poll(nanos - time(System.nanoTime()), TimeUnit.NANOSECONDS))
                .ifPresent(taken::add);
        events.drainTo(taken);
        taken.forEach(
                event -> BackgroundFailures.attempt("logs", () -> event.get().ifPresent(handler)));
    }

    /// The replica is reported as it is from now on, although the core looks at it only later.
    void woke(long id) {
        awake.add(id);
        postOnce(new NodeEvent.RaftChanged(id));
    }

    /// Returns the former standing.
    Optional<Standing> publish(long id, Optional<Standing> now) {
        Agenda.put(awake, id, now.filter(Standing::isAwake).isPresent());
        return Optional.ofNullable(
                now.isPresent() ? standings.put(id, now.get()) : standings.remove(id));
    }

    void publish(Standing.OfNode now) {
        ofNode = now;
    }

    Optional<Standing> standing(long id) {
        return Optional.ofNullable(standings.get(id));
    }

    Standing.OfNode ofNode() {
        return ofNode;
    }

    /// The replicas that do not rest, as they change.
    Set<Long> awake() {
        return awake;
    }

    boolean isInSync(long id) {
        Map<String, Long> asked = ofNode.asked(); // first: a rest ends before these times move
        return standing(id)
                .filter(one -> one.sync().isInSync(time(System.nanoTime()), asked))
                .isPresent();
    }
}
