package proglog.consensus.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.background.BackgroundFailures;
import proglog.consensus.ConsensusStats;

/// Keeps a node from staying alive but stalled. Thread-safe.
///
/// The watchdog looks for two symptoms, whatever their cause: a call to the disk that does not
/// return, and an engine that makes no progress, as [CommitProgress] defines. It measures how long
/// a symptom lasts in election timeouts, each of at least one second:
///
/// ```text
///    3   the node has an obstacle: it is not ready, rejects appends, and asks a follower to lead
///    5   the node is isolated: the others hear nothing of it, and elect a leader
///   15   and 30 seconds at least: the node fails, so that it is started again
/// ```
///
/// The node recovers if the symptom ends earlier. A node that is not the leader never fails while
/// its disk hangs, because a restart would not help.
///
/// If several engines of a node make no progress, the cause is usually a node that is slow as a
/// whole, and elections would only add to its load. So their time passes slower by their number, up
/// to ten times. That does not hold for the disk.
///
/// A pool thread queries the engine, and may block on the engine's locks forever. A separate thread
/// evaluates all engines of the process; it takes none of their locks and writes no file. That
/// thread counts its own checks instead of time, so a pause of the whole process is not a symptom.
public final class Watchdog implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(Watchdog.class);
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MIN_FATAL = Duration.ofSeconds(30);
    private static final int MAX_SLOWDOWN = 10;
    private static final int LOOKS_PER_TIMEOUT = 2;
    private static final int OBSTACLE_LOOKS = 3 * LOOKS_PER_TIMEOUT;
    private static final int ISOLATION_LOOKS = 5 * LOOKS_PER_TIMEOUT;
    private static final int FATAL_LOOKS = 15 * LOOKS_PER_TIMEOUT;

    // These are platform threads, because a hung disk can block all carriers of virtual threads.
    private static final ScheduledExecutorService JUDGE =
            Executors.newSingleThreadScheduledExecutor(work -> thread("raft-watchdog", work));
    private static final Executor HELPERS =
            Executors.newCachedThreadPool(work -> thread("raft-watchdog-ask", work));

    /// The node that is guarded.
    public interface Guarded {

        /// The engine's statistics. May block on the engine's locks.
        ConsensusStats stats();

        /// Whether a leader with these statistics has entries to commit.
        default boolean hasWork(ConsensusStats stats) {
            return stats.lastIndex() > stats.appliedIndex();
        }

        /// How long the leader's current work may keep it from committing.
        default Duration patience() {
            return Duration.ZERO;
        }

        /// Whether a disk operation has been pending since the previous check. Must not block.
        default boolean diskStandsStill() {
            return false;
        }

        /// Whether the node is the leader. Must not block.
        boolean leads();

        /// Transfers leadership to the voter `name`. May block, and may fail silently.
        void handOver(String name);

        /// Takes the node out of service. Must complete the node's failure before it blocks.
        void fail(String reason);
    }

    private final Guarded node;
    private final Set<Watchdog> stalled;
    private final Duration period;
    private final CommitProgress progress = new CommitProgress();
    private final AtomicBoolean hasAdvanced = new AtomicBoolean();
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private volatile Executor helpers = Runnable::run; // for all that may wait; set by start
    private long diskLooks; // for which the disk has stalled; by the judging thread
    private long skippedLooks; // of those, that have not counted; by the judging thread
    private long engineLooks; // for which the engine has not advanced; by the judging thread
    private volatile Optional<String> obstacle = Optional.empty(); // by the judging thread
    private volatile boolean isIsolated; // by the judging thread
    private volatile boolean isClosed; // set once, by close

    /// A watchdog of `node`, which [#start] starts.
    public Watchdog(Duration electionTimeout, Guarded node) {
        this(electionTimeout, node, ConcurrentHashMap.newKeySet());
    }

    /// The same for one of many engines on a node. Their watchdogs share the thread-safe set
    /// `stalled`.
    public Watchdog(Duration electionTimeout, Guarded node, Set<Watchdog> stalled) {
        this.stalled = stalled;
        this.node = node;
        this.period =
                (electionTimeout.compareTo(MIN_TIMEOUT) < 0 ? MIN_TIMEOUT : electionTimeout)
                        .dividedBy(LOOKS_PER_TIMEOUT);
    }

    private static Thread thread(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).unstarted(work);
    }

    /// Starts to watch, once.
    public void start() {
        start(HELPERS);
    }

    /// Starts to watch, with `pool` for blocking tasks. A blocked task must not delay other tasks.
    public void start(Executor pool) {
        helpers = pool;
        lookLater();
    }

    // All watchdogs check at the same moments, so that they share a wake-up.
    private void lookLater() {
        long nanos = period.toNanos();
        var _ =
                JUDGE.schedule(
                        () -> attempt(this::look),
                        nanos - Math.floorMod(System.nanoTime(), nanos),
                        TimeUnit.NANOSECONDS);
    }

    private void look() {
        if (isClosed) {
            stalled.remove(this);
            return;
        }
        lookLater();
        attempt(this::judge);
        if (isAsking.compareAndSet(false, true)) {
            helpers.execute(() -> {
                attempt(this::ask);
                isAsking.set(false);
            });
        }
    }

    private void attempt(Runnable look) {
        try {
            look.run();
        } catch (RuntimeException failure) { // if it lasts, the engine does not advance
            if (!isClosed) {
                BackgroundFailures.report("raft-watchdog", failure);
            }
        }
    }

    void ask() {
        ConsensusStats stats = node.stats();
        if (progress.advances(
                stats, node.hasWork(stats), node.patience().toMillis() / period.toMillis())) {
            hasAdvanced.set(true);
        }
        if (obstacle.isPresent() && node.leads()) {
            progress.successor().ifPresent(node::handOver);
        }
    }

    void judge() {
        diskLooks = node.diskStandsStill() ? diskLooks + 1 : 0;
        judgeEngine();
        long looks = Math.max(diskLooks, engineLooks);
        isIsolated = looks >= ISOLATION_LOOKS;
        change(looks >= OBSTACLE_LOOKS ? Optional.of(symptom()) : Optional.empty());
        if (diskLooks > 0 && !node.leads()) { // the engine gets its time when the disk is back
            engineLooks = Math.min(engineLooks, ISOLATION_LOOKS);
        }
        Duration stuck = period.multipliedBy(engineLooks);
        if (engineLooks >= FATAL_LOOKS && stuck.compareTo(MIN_FATAL) >= 0) {
            isClosed = true;
            String reason = "%s, for %s s".formatted(symptom(), stuck.toSeconds());
            helpers.execute(() -> node.fail(reason));
        }
    }

    private void judgeEngine() {
        if (hasAdvanced.getAndSet(false)) {
            engineLooks = 0;
            skippedLooks = 0;
            stalled.remove(this);
        } else if (engineLooks == 0 || ++skippedLooks >= Math.min(stalled.size(), MAX_SLOWDOWN)) {
            engineLooks++;
            skippedLooks = 0;
            stalled.add(this);
        }
    }

    private String symptom() {
        if (diskLooks >= OBSTACLE_LOOKS) {
            return "the disk does not respond";
        }
        return node.leads()
                ? "this node is the leader but commits nothing"
                : "Raft does not respond";
    }

    // The line is written by another thread: the server log may be on the disk that hangs.
    private void change(Optional<String> next) {
        if (!next.equals(obstacle)) {
            obstacle = next;
            helpers.execute(() ->
                    next.ifPresentOrElse(
                            why -> logger.warn("this node is stalled: {}", why),
                            () -> logger.info("this node is making progress again")));
        }
    }

    /// Why the node is stalled; empty if it is not.
    public Optional<String> obstacle() {
        return obstacle;
    }

    /// Whether the node must neither send nor accept Raft messages.
    public boolean isIsolated() {
        return isIsolated;
    }

    /// Stops watching. It does not wait for a running check, which may be stuck.
    @Override
    public void close() {
        isClosed = true;
    }
}
