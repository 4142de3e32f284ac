package proglog.topics;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.topics.v1.BackupLease;

/// What a node does for one backup: its lease, its hold and its snapshots. Thread-safe. No method
/// uses the disk, so none delays the end of a hold.
final class BackupShare {

    private final Consumer<PinnedSnapshot> discard;
    // The lock of this object guards these fields.
    private final Map<Long, PinnedSnapshot> snapshots = new HashMap<>(); // by log
    private Deadline lease = Deadline.after(Duration.ZERO);
    private Deadline hold = Deadline.after(Duration.ZERO);
    private Runnable release = () -> {}; // ends the hold
    private Optional<String> end = Optional.empty(); // why it has no more snapshots

    /// @param discard gets each snapshot that is no longer needed, and must not wait
    BackupShare(Consumer<PinnedSnapshot> discard) {
        this.discard = discard;
    }

    /// @param holds holds back the node's proposals, and returns what ends that
    synchronized BackupShare renew(BackupLease terms, Function<Duration, Runnable> holds) {
        lease = Deadline.after(Duration.ofMillis(terms.getKeepMillis()));
        if (terms.hasHoldMillis()) {
            Duration time = Duration.ofMillis(terms.getHoldMillis());
            release.run();
            release = time.isPositive() ? holds.apply(time) : () -> {};
            hold = Deadline.after(time);
        }
        return this;
    }

    synchronized boolean hasExpired() {
        return lease.hasPassed();
    }

    synchronized boolean isHolding() {
        return !hold.hasPassed();
    }

    /// The snapshot of `log`. Fails with the reason if the node has given the backup up.
    synchronized Optional<PinnedSnapshot> find(long log) {
        if (end.isPresent()) {
            throw new LogUnavailableException(end.get());
        }
        return Optional.ofNullable(snapshots.get(log));
    }

    synchronized void put(long log, PinnedSnapshot snapshot) {
        Optional.ofNullable(end.isPresent() ? snapshot : snapshots.put(log, snapshot))
                .ifPresent(discard);
    }

    synchronized void keepOnly(LongPredicate isNeeded) {
        snapshots.forEach((log, snapshot) -> {
            if (!isNeeded.test(log)) {
                discard.accept(snapshot);
            }
        });
        snapshots.keySet().removeIf(log -> !isNeeded.test(log));
    }

    /// Gives the backup up.
    synchronized void end(String reason) {
        end = end.or(() -> Optional.of(reason));
        release.run();
        hold = Deadline.after(Duration.ZERO);
        keepOnly(_ -> false);
    }
}
