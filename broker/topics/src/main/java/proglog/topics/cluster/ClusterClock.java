package proglog.topics.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.ClusterNode;
import proglog.storage.ExpiryClock;
import proglog.storage.SteadyTime;
import proglog.topics.cluster.ClusterTime.Poll;

/// The node's one clock for all that expires. It polls the other nodes, and follows the rules of
/// [ClusterTime]. Thread-safe; one thread calls [#run].
///
/// Between polls, reading it takes no lock. When the system's clock jumps, only the other nodes
/// know whether that clock is wrong now or the machine was suspended. So [#instant] then polls.
public final class ClusterClock implements ExpiryClock {

    private static final Logger logger = LoggerFactory.getLogger(ClusterClock.class);
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration PATIENCE_OF_A_CALLER = Duration.ofSeconds(1);
    private static final long SKEW_MILLIS = 1000; // within this, a node stores its own time

    private final InstantSource wall;
    private final LongSupplier nanoTime;
    private final Lock jumping = new ReentrantLock();
    private volatile Peers peers = (_, _, _) -> new Poll(2, 1, List.of()); // set by start
    private volatile List<ClusterNode> voters = List.of(); // written by tick
    private volatile Sample latest; // written under this
    private boolean isDoubted; // and that was logged; guarded by this

    /// The other nodes.
    interface Peers {

        /// What the clocks of the `voters` show now, when this node's shows `wallMillis`.
        Poll ask(List<ClusterNode> voters, long wallMillis, Duration patience)
                throws InterruptedException;
    }

    /// The belief `time` of the moment at which the two clocks of the system showed these times.
    private record Sample(ClusterTime time, long wallMillis, long monotonicMillis, boolean isSure) {

        boolean hasJumped(long nowWall, long nowMonotonic) {
            return Math.abs(nowWall - wallMillis - (nowMonotonic - monotonicMillis)) > SKEW_MILLIS;
        }

        long correctionMillis() {
            long correction = time.stampMillis() - wallMillis;
            return Math.abs(correction) > SKEW_MILLIS ? correction : 0;
        }
    }

    public ClusterClock(InstantSource wall, LongSupplier nanoTime) {
        this.wall = wall;
        this.nanoTime = nanoTime;
        this.latest = starting(SteadyTime.of(wall.millis()));
    }

    private Sample starting(SteadyTime stored) {
        long now = wall.millis();
        return new Sample(ClusterTime.starting(stored, now), now, monotonicMillis(), false);
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }

    /// Goes on from what an earlier process has [believed][#own]. Call this before [#run].
    public synchronized void start(SteadyTime stored, Peers others) {
        latest = starting(stored);
        peers = others;
    }

    /// What a later process should go on from.
    SteadyTime own() {
        return latest.time().own();
    }

    /// What this node tells another one.
    public ClockReading reading() {
        Sample last = latest;
        return last.time().reading(monotonicMillis() - last.monotonicMillis(), wall.millis());
    }

    @Override
    public Instant reached() {
        Sample last = latest;
        long reached = last.time().reachedMillis();
        return Instant.ofEpochMilli(
                reached == 0 ? 0 : reached + monotonicMillis() - last.monotonicMillis());
    }

    @Override
    public Instant instant() {
        Sample last = latest;
        Instant now = wall.instant();
        return last.hasJumped(now.toEpochMilli(), monotonicMillis())
                ? afterJump()
                : now.plusMillis(last.correctionMillis());
    }

    // One caller polls, and the others wait for it.
    private Instant afterJump() {
        try {
            if (jumping.tryLock(2 * PATIENCE_OF_A_CALLER.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    if (hasJumped()) {
                        poll(PATIENCE_OF_A_CALLER);
                    }
                } finally {
                    jumping.unlock();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Sample last = latest;
        long now = wall.millis();
        long monotonic = monotonicMillis();
        long continued = last.time().stampMillis() + monotonic - last.monotonicMillis();
        return Instant.ofEpochMilli(
                last.hasJumped(now, monotonic)
                        ? Math.max(now, continued)
                        : now + last.correctionMillis());
    }

    private boolean hasJumped() {
        return latest.hasJumped(wall.millis(), monotonicMillis());
    }

    /// The main loop of the thread that polls the `nodes` of the cluster.
    public void run(Supplier<List<ClusterNode>> nodes) throws InterruptedException {
        while (true) {
            tick(nodes.get());
            Thread.sleep(TICK);
        }
    }

    /// Polls the `nodes` of the cluster if that is due, and waits for a limited time.
    void tick(List<ClusterNode> nodes) throws InterruptedException {
        Sample last = latest;
        if (!last.isSure()
                || !nodes.equals(voters)
                || hasJumped()
                || monotonicMillis() - last.monotonicMillis() >= PERIOD.toMillis()) {
            voters = nodes;
            poll(PERIOD);
        }
    }

    private void poll(Duration patience) throws InterruptedException {
        long monotonic = monotonicMillis();
        long now = wall.millis();
        store(peers.ask(voters, now, patience), now, monotonic);
    }

    private synchronized void store(Poll poll, long now, long monotonic) {
        long elapsed = monotonic - latest.monotonicMillis();
        if (elapsed >= 0) { // or else a later poll has overtaken this one
            boolean isSure = poll.responses() >= poll.majority();
            latest = new Sample(latest.time().after(elapsed, now, poll), now, monotonic, isSure);
            if (isSure) {
                log(latest.time(), now);
            }
        }
    }

    private void log(ClusterTime time, long now) {
        long doubt = Math.max(now, time.stampMillis()) - Math.min(now, time.reachedMillis());
        boolean wasDoubted = isDoubted;
        isDoubted = doubt > SteadyTime.TOLERANCE.toMillis();
        if (isDoubted && !wasDoubted && time.agreedMillis().isPresent()) {
            logger.warn(
                    "this node's clock shows {}, and a majority of the nodes has reached {}, which"
                            + " counts for expiry: synchronize the clocks of all nodes",
                    text(now),
                    text(time.reachedMillis()));
        } else if (isDoubted && !wasDoubted) {
            logger.info(
                    "the clock shows {}, and the last trusted time is {}: expiry trusts the clock"
                            + " after an hour",
                    text(now),
                    text(time.own().trustedMillis()));
        } else if (wasDoubted && !isDoubted) {
            logger.info("expiry follows this node's clock again");
        }
    }

    private static Instant text(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
