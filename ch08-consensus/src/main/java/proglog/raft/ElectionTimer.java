package proglog.raft;

import java.util.random.RandomGenerator;

/// How long a server has heard no leader. Not thread-safe.
final class ElectionTimer {

    private final long timeoutMillis;
    private final RandomGenerator random;
    private long nowMillis;
    private long heardMillis; // when a leader was heard last
    private long deadlineMillis;

    ElectionTimer(long timeoutMillis, RandomGenerator random, long nowMillis) {
        this.timeoutMillis = timeoutMillis;
        this.random = random;
        this.nowMillis = nowMillis;
        this.heardMillis = nowMillis - timeoutMillis;
        reset();
    }

    void advanceTo(long millis) {
        nowMillis = millis;
    }

    long nowMillis() {
        return nowMillis;
    }

    /// Begins a new election timeout. It is random, so that servers seldom become candidates at the
    /// same time and split the votes (§5.2).
    void reset() {
        deadlineMillis = nowMillis + timeoutMillis + random.nextLong(timeoutMillis);
    }

    void heardLeader() {
        heardMillis = nowMillis;
        reset();
    }

    /// Whether a leader was heard so lately that no election can be due.
    boolean hasHeardLeaderLately() {
        return nowMillis - heardMillis < timeoutMillis;
    }

    boolean hasElapsed() {
        return nowMillis >= deadlineMillis;
    }

    long deadlineMillis() {
        return deadlineMillis;
    }
}
