package proglog.consensus.jraft.threads;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.core.TimerManager;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import proglog.background.BackgroundFailures;

/// JRaft's shared timers, but their tasks run on [GroupThreads], and obey [Quiescence]. JRaft finds
/// this class in `META-INF/services`. Immutable.
///
/// An election waits until the disk has all entries. On the timer's own threads, a few groups that
/// wait for disk space would stop the elections of all others.
@SPI(priority = 10)
public final class JRaftTimers extends DefaultRaftTimerFactory {

    // Long timeouts, as those of partitions, end on a grid, so that they share wake-ups.
    private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final long GRID_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Scheduler SCHEDULER = new TimerManager(1, "raft-heartbeat-timer-");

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
        return isShared ? new PooledScheduler(owner()) : createScheduler(threads, name);
    }

    private static Quiescence owner() {
        return Quiescence.OF_NEW_TIMERS.orElse(new Quiescence());
    }

    private record PooledTimer(Timer timer, Quiescence quiescence) implements Timer {

        PooledTimer(Timer timer) {
            this(timer, owner());
        }

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            AwakeTimeout timeout = new AwakeTimeout(this, task, unit.toNanos(delay));
            timeout.begin();
            return timeout;
        }

        @Override
        public Set<Timeout> stop() {
            return timer.stop();
        }
    }

    // It expires only after its whole time has passed while the member was awake.
    private static final class AwakeTimeout implements Timeout {

        private final PooledTimer timer;
        private final TimerTask task;
        private final long nanos;
        private volatile Optional<Timeout> running = Optional.empty();
        private volatile boolean isCancelled;
        private volatile boolean isExpired;

        AwakeTimeout(PooledTimer timer, TimerTask task, long nanos) {
            this.timer = timer;
            this.task = task;
            this.nanos = nanos;
        }

        void begin() {
            long wakings = timer.quiescence().wakings();
            long rounding =
                    nanos >= LONG_NANOS ? Math.floorMod(-System.nanoTime() - nanos, GRID_NANOS) : 0;
            running =
                    Optional.of(
                            timer.timer()
                                    .newTimeout(
                                            _ -> timer.quiescence().onceAwake(() -> end(wakings)),
                                            nanos + rounding,
                                            TimeUnit.NANOSECONDS));
        }

        private void end(long wakings) {
            if (isCancelled) {
                return;
            }
            if (wakings == timer.quiescence().wakings()) {
                isExpired = true;
                (nanos >= LONG_NANOS ? GroupThreads.UPKEEP : GroupThreads.BLOCKING)
                        .execute(this::run);
            } else {
                begin();
            }
        }

        private void run() {
            try {
                task.run(this);
            } catch (Exception failure) {
                throw new IllegalStateException("a timer of Raft has failed", failure);
            }
        }

        @Override
        public boolean cancel() {
            isCancelled = true;
            running.ifPresent(Timeout::cancel);
            return !isExpired;
        }

        @Override
        public Timer timer() {
            return timer;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return isExpired;
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }
    }

    // Its tasks, mostly heartbeats, take the lock of a follower's replicator. A task that was
    // cancelled while it waited for the member to wake finds that replicator stopped.
    private record PooledScheduler(Quiescence quiescence) implements Scheduler {

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            Runnable due = () -> quiescence.onceAwake(() -> GroupThreads.WORKERS.execute(task));
            return SCHEDULER.schedule(
                    () -> BackgroundFailures.attempt("raft-timer", due), delay, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(
                Runnable task, long delay, long period, TimeUnit unit) {
            throw new UnsupportedOperationException("a group has no periodic task");
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
                Runnable task, long delay, long period, TimeUnit unit) {
            throw new UnsupportedOperationException("a group has no periodic task");
        }

        @Override
        public void shutdown() {
            // Other groups go on using the thread.
        }
    }
}
