package proglog.topics.partition;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ToLongFunction;
import proglog.OffsetRange;
import proglog.consensus.CommandLog;
import proglog.storage.RetentionClock;
import proglog.storage.SegmentInfo;
import proglog.storage.SegmentedLogConfig;
import proglog.topics.catalogue.CleanupPolicy;

/// Finds the records of a [CompactedPart] that are beyond a limit of retention. Thread-safe; only
/// the [Cleaner] checks.
public final class CompactedRetention {

    private final ReplicaState state;
    private final CommandLog log;
    private final RetentionClock clock;
    private volatile Expired expired; // written by check

    /// By `policy`, retention keeps no record below `offset`.
    private record Expired(CleanupPolicy policy, long offset) {}

    CompactedRetention(ReplicaState state, RetentionClock clock) {
        this.state = state;
        this.log = state.engine().commands().orElseThrow();
        this.clock = clock;
        this.expired = new Expired(state.policy(), 0);
    }

    /// Returns the first offset of `part` that retention keeps.
    long check(CleanupPolicy policy, CompactedPart part) throws IOException {
        long first = retained(policy, part);
        expired = new Expired(policy, first);
        return first;
    }

    /// What the last check returned; 0 if the policy has changed since.
    public long expiredOffset() {
        Expired last = expired;
        return last.policy().equals(state.policy()) ? last.offset() : 0;
    }

    private long retained(CleanupPolicy policy, CompactedPart part) throws IOException {
        long first = part.offsets().first();
        if (part.count() == 0) {
            return first;
        }
        Duration age = policy.retainAge();
        if (!age.equals(SegmentedLogConfig.FOREVER)
                && isOlder(
                        part.index().getFirst().time(),
                        age.plus(age.dividedBy(CleanupPolicy.SLACK)))) {
            first = part.offsetOf(time -> !isOlder(time, age));
        }
        if (policy.retainBytes() == Long.MAX_VALUE) {
            return first;
        }
        long excess =
                part.store().size()
                        + bytes(
                                log.indexOf(part.offsets().next()),
                                log.nextIndex(),
                                state.cleaning()::countedBytes)
                        - policy.retainBytes();
        return excess > policy.retainBytes() / CleanupPolicy.SLACK
                ? Math.max(first, part.offsetAfter(excess))
                : first;
    }

    private boolean isOlder(Instant time, Duration age) {
        return clock.isOlder(time, age, () -> time);
    }

    /// An estimate of the stored size of the entries from the index `from` up to `to`.
    long bytes(long from, long to) {
        return bytes(from, to, SegmentInfo::bytes);
    }

    private long bytes(long from, long to, ToLongFunction<SegmentInfo> size) {
        double sum = 0;
        for (SegmentInfo segment : log.segments()) {
            OffsetRange held = segment.offsets();
            long shared = Math.min(to, held.next()) - Math.max(from, held.first());
            sum +=
                    shared > 0
                            ? (double) size.applyAsLong(segment)
                                    * shared
                                    / (held.next() - held.first())
                            : 0;
        }
        return (long) sum;
    }
}
