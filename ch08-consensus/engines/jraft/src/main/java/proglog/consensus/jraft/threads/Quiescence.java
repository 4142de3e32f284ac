package proglog.consensus.jraft.threads;

import com.alipay.sofa.jraft.util.Utils;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import proglog.consensus.Consensus;

/// Stops and restarts the timers of this node's member of one of `JRaftGroups`. Thread-safe.
///
/// A *quiescent* member sends no heartbeats, begins no election, and runs no periodic check. It
/// still responds, and Raft's safety relies on no timer: a read is confirmed by a majority, never
/// by a lease. So a wrong call of [#quiesce] can delay an election, but not lose an entry.
///
/// The member wakes by itself for an entry, a vote, a read or a call to another member. It cannot
/// notice that another member has died or returned. Its owner watches for that, and calls [#wake].
///
/// Whatever needs the timers first becomes visible to the condition of [#quiesce], and then calls
/// [#wake]. [#quiesce] takes its steps in the opposite order, so one of the two sees the other.
public final class Quiescence {

    /// Bound while a JRaft node creates its timers.
    public static final ScopedValue<Quiescence> OF_NEW_TIMERS = ScopedValue.newInstance();

    // Guarded by this. Neither starting nor stopping an activity may wait.
    private final Map<Supplier<Runnable>, Runnable> activities = new HashMap<>(); // with its end
    private final List<Runnable> postponed = new ArrayList<>();
    private final List<BooleanSupplier> conditions = new ArrayList<>();
    private volatile boolean isQuiescent; // written under this
    private volatile boolean mayBeQuiescent; // also while the conditions are checked; the same
    private volatile long wakings; // the same
    private volatile long wokeMillis = Long.MIN_VALUE; // the same
    private volatile long usedNanos = System.nanoTime(); // written by any thread
    private volatile Runnable listener = () -> {};

    /// A member of a group. An interface would make its method public.
    public abstract static class Member {
        public abstract Quiescence quiescence();
    }

    public Quiescence() {}

    /// That of `group`, which an engine of `JRaftGroups` has started.
    public static Quiescence of(Consensus<?> group) {
        return ((Member) group).quiescence();
    }

    /// Runs `listener` each time that the member has woken. It must not block.
    public void onWake(Runnable listener) {
        this.listener = listener;
    }

    /// Whether the member's timers are stopped.
    public boolean isQuiescent() {
        return isQuiescent;
    }

    /// Stops the timers, if the member has seen no entry and no election for `idle`, and has no
    /// work in progress. Returns whether it is quiescent. It does not wait.
    public synchronized boolean quiesce(Duration idle) {
        if (!isQuiescent) {
            mayBeQuiescent = true;
            isQuiescent =
                    System.nanoTime() - usedNanos >= idle.toNanos()
                            && conditions.stream().allMatch(BooleanSupplier::getAsBoolean);
            mayBeQuiescent = isQuiescent;
            if (isQuiescent) {
                activities.values().forEach(Runnable::run);
            }
        }
        return isQuiescent;
    }

    /// Restarts the timers. Each timeout begins anew, and a leader sends heartbeats at once.
    public void wake() {
        if (mayBeQuiescent && restart()) {
            listener.run();
        }
    }

    private synchronized boolean restart() {
        if (!isQuiescent) {
            return false;
        }
        wakings++;
        wokeMillis = Utils.monotonicMs();
        isQuiescent = false;
        mayBeQuiescent = false;
        activities.replaceAll((start, _) -> start.get());
        postponed.forEach(Runnable::run);
        postponed.clear();
        return true;
    }

    /// Wakes the member, and begins its idle time anew.
    public void use() {
        usedNanos = System.nanoTime();
        wake();
    }

    /// Keeps the member awake while `isSettled` is false. The condition must not wait.
    public synchronized void require(BooleanSupplier isSettled) {
        conditions.add(isSettled);
    }

    /// Runs an activity whenever the member is awake, until the result is run. `start` returns what
    /// ends the activity.
    public synchronized Runnable whileAwake(Supplier<Runnable> start) {
        activities.put(start, isQuiescent ? () -> {} : start.get());
        return () -> end(start);
    }

    /// Runs `release`, which must not wait, each time that the member becomes quiescent, until the
    /// result is run. It may also run then.
    public Runnable onQuiescence(Runnable release) {
        return whileAwake(() -> release);
    }

    private synchronized void end(Supplier<Runnable> start) {
        Runnable end = activities.remove(start);
        if (end != null && !isQuiescent) {
            end.run();
        }
    }

    /// Runs `task`, which must not wait, now or else when the member wakes.
    public synchronized void onceAwake(Runnable task) {
        if (isQuiescent) {
            postponed.add(task);
        } else {
            task.run();
        }
    }

    /// How often the member has woken. A timeout that began before the last time means nothing.
    long wakings() {
        return wakings;
    }

    /// When the member last woke, by JRaft's monotonic clock.
    public long wokeMillis() {
        return wokeMillis;
    }
}
