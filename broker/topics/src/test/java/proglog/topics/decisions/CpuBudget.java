package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.MICROSECOND;
import static proglog.topics.decisions.Timeline.MILLISECOND;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.DoubleSupplier;

/// The CPU time of one process, which its threads get in turns. Work takes effect when it is paid
/// for, so an overloaded process responds late, and its calls time out.
///
/// The costs are estimates, chosen so that their sums are near what real nodes have shown: some
/// tens of milliseconds to create or open a replica, and a quarter of a millisecond in each second
/// for one that is awake.
final class CpuBudget {

    static final long EVENT = 20 * MICROSECOND;
    static final long REPLICA_POLL = 200 * MICROSECOND;
    static final long CALL = 400 * MICROSECOND; // of gRPC, for each side
    static final long MESSAGE = 120 * MICROSECOND; // of Raft, which sends them in batches
    static final long STORE = MILLISECOND; // a vote or entries

    static final long PER_ITEM = 3 * MICROSECOND; // of a report or of the catalogue
    static final long AWAKE_PER_SECOND = 60 * MICROSECOND; // a member's timers and its watchdog
    static final long APPEND = MILLISECOND;
    static final long FILES = 2 * MILLISECOND;
    static final long OPEN = 15 * MILLISECOND;

    private static final long TURN = 3 * MILLISECOND;

    private static final class Job {
        private final Runnable then;
        private long left;

        Job(long cost, Runnable then) {
            this.left = cost;
            this.then = then;
        }
    }

    /// Does its jobs in order. A pool is one worker with a longer turn.
    final class Worker {
        private final Deque<Job> jobs = new ArrayDeque<>();
        private final long turn;
        private long credit;

        private Worker(int threads) {
            this.turn = threads * TURN;
        }

        /// The time that its jobs would take with the whole CPU.
        long backlog() {
            return (long) (jobs.stream().mapToLong(job -> job.left).sum() / cores.getAsDouble());
        }

        void run(long cost, Runnable then) {
            if (jobs.isEmpty()) {
                credit = turn;
                runnable.add(this);
            }
            jobs.add(new Job(cost, then));
            begin();
        }
    }

    private final Timeline time;
    private final DoubleSupplier cores;
    private final Deque<Worker> runnable = new ArrayDeque<>();
    private final List<Runnable> overdue = new ArrayList<>();

    private long slice;
    private boolean isBusy;
    private boolean isPaused;
    private boolean isKilled;

    CpuBudget(Timeline time, DoubleSupplier cores) {
        this.time = time;
        this.cores = cores;
    }

    Worker worker(int threads) {
        return new Worker(threads);
    }

    /// A timer, which costs nothing. It waits during a pause, and ends with the process.
    void after(long nanos, Runnable work) {
        time.after(nanos, () -> whenRunning(work));
    }

    void whenRunning(Runnable work) {
        if (isPaused) {
            overdue.add(work);
        } else if (!isKilled) {
            work.run();
        }
    }

    private void begin() {
        if (!isBusy && !runnable.isEmpty()) {
            isBusy = true;
            Worker next = runnable.getFirst();
            slice = Math.min(next.jobs.getFirst().left, next.credit);
            time.after((long) (slice / cores.getAsDouble()), () -> whenRunning(this::pay));
        }
    }

    private void pay() {
        Worker worker = runnable.getFirst();
        Job job = worker.jobs.getFirst();
        job.left -= slice;
        worker.credit -= slice;
        if (job.left == 0) {
            worker.jobs.removeFirst();
        }
        if (worker.jobs.isEmpty()) {
            runnable.removeFirst();
        } else if (worker.credit == 0) {
            worker.credit = worker.turn;
            runnable.add(runnable.removeFirst());
        }
        if (job.left == 0) {
            job.then.run();
        }
        isBusy = false;
        begin();
    }

    boolean isRunning() {
        return !isPaused && !isKilled;
    }

    boolean isKilled() {
        return isKilled;
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
        List<Runnable> due = List.copyOf(overdue);
        overdue.clear();
        due.forEach(this::whenRunning);
    }

    void kill() {
        isKilled = true;
    }
}
