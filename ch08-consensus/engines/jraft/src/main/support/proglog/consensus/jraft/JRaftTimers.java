package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.core.TimerManager;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// JRaft's shared timers, but their tasks run on [GroupThreads]. JRaft finds this class in
/// `META-INF/services`. Immutable.
///
/// An election waits until the disk has all entries. On the timer's own threads, a few groups that
/// wait for disk space would stop the elections of all others.
@SPI(priority = 10)
public final class JRaftTimers extends DefaultRaftTimerFactory {

    // Long timeouts, as those of named logs, end on a grid, so that they share wake-ups.
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long GRID_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Scheduler SCHEDULER = new PooledScheduler();

    /// For JRaft's service loader.
    public JRaftTimers() {}

    @Override
    public Timer getElectionTimer(boolean isShared, String name) {
        return new PooledTimer(super.getElectionTimer(isShared, name));
    }

    @Override
    public Timer getVoteTimer(boolean isShared, String name) {
        return new PooledTimer(super.getVoteTimer(isShared, name));
    }

    @Override
    public Timer getStepDownTimer(boolean isShared, String name) {
        return new PooledTimer(super.getStepDownTimer(isShared, name));
    }

    @Override
    public Scheduler getRaftScheduler(boolean isShared, int threads, String name) {
        return isShared ? SCHEDULER : createScheduler(threads, name);
    }

    private record PooledTimer(Timer timer) implements Timer {

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            long nanos = unit.toNanos(delay);
            boolean isLong = nanos >= LONG_NANOS;
            Executor pool = isLong ? GroupThreads.UPKEEP : GroupThreads.BLOCKING;
            long rounding = isLong ? Math.floorMod(-System.nanoTime() - nanos, GRID_NANOS) : 0;
            return timer.newTimeout(
                    due -> pool.execute(() -> run(task, due)),
                    nanos + rounding,
                    TimeUnit.NANOSECONDS);
        }

        private static void run(TimerTask task, Timeout due) {
            try {
                task.run(due);
            } catch (Exception failure) {
                throw new IllegalStateException("a timer of Raft has failed", failure);
            }
        }

        @Override
        public Set<Timeout> stop() {
            return timer.stop();
        }
    }

    // Its tasks, mostly heartbeats, take the lock of a follower's replicator.
    private static final class PooledScheduler extends TimerManager {

        PooledScheduler() {
            super(1, "raft-heartbeat-timer-");
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(() -> GroupThreads.WORKERS.execute(task), delay, unit);
        }

        @Override
        public void shutdown() {
            // Other groups go on using it.
        }
    }
}
