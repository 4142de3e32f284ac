package proglog.topics.decisions;

import static proglog.topics.decisions.Timeline.SECOND;

/// How another node has responded lately, as chapter 8's `ResponseTimes` judges it: a call waits
/// four times as long as two responses in a row have taken, for ten seconds at most.
final class PeerTimes {

    long heardNanos;

    private long previous;
    private long previousAt;
    private long slowest;
    private long slowestAt;

    void add(long took, long now) {
        if (now - took >= previousAt) {
            long both = Math.min(Math.min(took, previous), 10 * SECOND / 4);
            previous = took;
            previousAt = now;
            if (both > faded(now)) {
                slowest = both;
                slowestAt = now;
            }
        }
    }

    long patience(long now) {
        return 4 * faded(now);
    }

    /// How long a call waits for its response.
    long timeout(long now) {
        return Math.max(2 * SECOND, patience(now));
    }

    private long faded(long now) {
        return (long) (slowest / (1 + (now - slowestAt) / (10.0 * SECOND)));
    }
}
