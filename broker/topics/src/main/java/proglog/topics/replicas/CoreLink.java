package proglog.topics.replicas;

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
import proglog.background.BackgroundFailures;
import proglog.topics.decisions.NodeCore;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.decisions.ReplicaStatus;

/// What other threads share with the [Reconciler]'s: the events that they have for the core, and
/// the [ReplicaStatus]es that it has published. Thread-safe.
public final class CoreLink {

    private final long originNanos = System.nanoTime();
    private final BlockingQueue<Supplier<Optional<NodeEvent>>> events = new LinkedBlockingQueue<>();
    private final Set<NodeEvent> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Long, ReplicaStatus> statuses = new ConcurrentHashMap<>();
    private final Set<Long> awake = ConcurrentHashMap.newKeySet();
    private volatile NodeCore.Status ofNode = new NodeCore.Status(false, false, false, Map.of());

    /// The core's time for the time `nanos` of [System#nanoTime].
    long time(long nanos) {
        return nanos - originNanos;
    }

    public void post(NodeEvent event) {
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
    public void wakeUp() {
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

    /// The replica is reported as it is from now on, although the core polls it only later.
    void woke(long id) {
        awake.add(id);
        postOnce(new NodeEvent.RaftChanged(id));
    }

    /// Returns the former status.
    Optional<ReplicaStatus> publish(long id, Optional<ReplicaStatus> now) {
        var _ = now.filter(ReplicaStatus::isAwake).isPresent() ? awake.add(id) : awake.remove(id);
        return Optional.ofNullable(
                now.isPresent() ? statuses.put(id, now.get()) : statuses.remove(id));
    }

    void publish(NodeCore.Status now) {
        ofNode = now;
    }

    Optional<ReplicaStatus> status(long id) {
        return Optional.ofNullable(statuses.get(id));
    }

    NodeCore.Status ofNode() {
        return ofNode;
    }

    /// The replicas that are not quiescent, as they change.
    public Set<Long> awake() {
        return awake;
    }

    boolean isInSync(long id) {
        // Read first: a mark stops tracking its leader before these times advance.
        Map<String, Long> polledAt = ofNode.polledAt();
        return status(id)
                .filter(one -> one.sync().isInSync(time(System.nanoTime()), polledAt))
                .isPresent();
    }
}
