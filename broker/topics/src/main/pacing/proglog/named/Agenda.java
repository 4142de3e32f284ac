package proglog.named;

import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// The partitions that a node has to look at, by their ids. Any thread adds to it, and the
/// reconciler's thread takes from it.
///
/// A partition is *changed* from an event until the next pass, and *awake* until its replica rests.
final class Agenda implements NodeStatuses.Listener {

    private final Semaphore events = new Semaphore(0);
    private final Set<Long> changed = ConcurrentHashMap.newKeySet();
    private final Set<Long> awake = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean haveAllChanged = new AtomicBoolean();
    private final AtomicBoolean hasNodeRecovered = new AtomicBoolean();
    private final Map<Long, Urgency> urgent = new ConcurrentHashMap<>();
    private final Map<String, Long> heard = new ConcurrentHashMap<>(); // by node
    private final Alarms alarms = new Alarms(); // for the reconciler's thread
    private final Set<Long> deferred = new HashSet<>(); // the same
    private volatile Map<String, Long> handled = Map.of(); // written by that thread

    /// What a pass has to look at.
    ///
    /// @param heard for each node, the time up to which `changed` covers its reports
    record Due(boolean haveAllChanged, Set<Long> changed, Map<String, Long> heard) {}

    /// Causes a pass, for an event that concerns no single partition.
    void wakeUp() {
        if (events.availablePermits() == 0) {
            events.release();
        }
    }

    void add(long id) {
        changed.add(id); // first: see rest
        awake.add(id);
        wakeUp();
    }

    void addAll() {
        haveAllChanged.set(true);
        wakeUp();
    }

    @Override
    public void reported(String node, Set<String> groups, long askedNanos) {
        groups.forEach(group -> changed.add(Assignments.id(group)));
        heard.merge(node, askedNanos, (was, now) -> now - was > 0 ? now : was);
        if (!groups.isEmpty()) {
            wakeUp();
        }
    }

    @Override
    public void nodeChanged() {
        addAll();
    }

    @Override
    public void nodeRecovered() {
        hasNodeRecovered.set(true);
        wakeUp();
    }

    /// Adds the partition when a node has recovered, even if that was during the present pass. The
    /// replica may rest meanwhile. For the reconciler's thread.
    void addAfterRecovery(long id) {
        deferred.add(id);
    }

    /// Makes the partition at least so urgent, until its replica rests.
    void raise(long id, Urgency urgency) {
        if (urgency(id).compareTo(urgency) < 0) {
            urgent.merge(id, urgency, Urgency::atLeast);
            add(id);
        }
    }

    Urgency urgency(long id) {
        return urgent.getOrDefault(id, Urgency.NONE);
    }

    /// The partitions that are awake, as they change.
    Set<Long> awake() {
        return awake;
    }

    /// Adds their number to `meter`, until the result is closed.
    ObservableLongGauge show(Meter meter) {
        return meter.gaugeBuilder("proglog.logs.copies.awake")
                .ofLongs()
                .setUnit("{copy}")
                .setDescription("Replicas on this node that are not quiescent")
                .buildWithCallback(count -> count.record(awake.size()));
    }

    /// Takes the partition off the agenda until its next event, or until `alarm` has passed.
    void rest(long id, Duration alarm) {
        forget(id);
        alarms.set(id, alarm, System.nanoTime());
    }

    /// Takes the partition off the agenda until its next event.
    void forget(long id) {
        alarms.cancel(id);
        urgent.remove(id);
        awake.remove(id);
        if (changed.contains(id)) {
            awake.add(id);
        }
    }

    /// The resting partitions whose alarms have passed since the last call.
    Set<Long> alarmed() {
        return alarms.passed(System.nanoTime());
    }

    /// Waits for an event, and returns whether there was one.
    boolean await(Duration timeout) throws InterruptedException {
        boolean hasEvent = events.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        events.drainPermits();
        return hasEvent;
    }

    /// Begins a pass. All nodes take their partitions in the same order, so that the replicas of a
    /// partition are ready at about the same time.
    Due take() {
        Map<String, Long> before = new HashMap<>(heard);
        boolean isAll = haveAllChanged.getAndSet(false);
        Set<Long> taken = new TreeSet<>();
        changed.removeIf(taken::add);
        if (hasNodeRecovered.getAndSet(false) || isAll) {
            taken.addAll(deferred);
            deferred.clear();
        }
        return new Due(isAll, taken, before);
    }

    /// Ends the pass that has looked at `due`.
    void done(Due due) {
        handled = due.heard();
    }

    /// The time up to which every change that `node` has reported was looked at, or else
    /// `otherwise`.
    long handledNanos(String node, long otherwise) {
        return handled.getOrDefault(node, otherwise);
    }
}
