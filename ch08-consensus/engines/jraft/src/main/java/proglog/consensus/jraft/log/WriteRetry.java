package proglog.consensus.jraft.log;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.storage.SegmentedLog;

/// Retries a change of the log while its disk accepts no writes, because it is full or no file can
/// be opened. A failed attempt has changed nothing. Thread-safe; one thread makes changes.
public final class WriteRetry {

    private static final Logger logger = LoggerFactory.getLogger(WriteRetry.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int TRIM_BYTES = 1 + Long.BYTES; // no other command has this size

    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile Optional<String> obstacle = Optional.empty(); // by the thread of the change
    private volatile Runnable listener = () -> {}; // written when the node starts
    private volatile Quota quota = Quota.NONE; // the same

    /// From now on, [#append] asks `quota` why so many bytes may not be written.
    public void limitBy(Quota quota) {
        this.quota = quota;
    }

    /// Appends `entries` as [#run] does. Beyond the quota it waits as for a full disk, unless they
    /// are those of an election or a trim, or `retention` is about to free room and may need them.
    void append(SegmentedLog log, List<RaftEntry> entries, Retention retention) {
        Batch batch = Batch.of(entries.stream().map(RaftEntry::value).toList());
        long bytes = batch.values().stream().mapToLong(Bytes::length).sum();
        boolean hasRecords = entries.stream().anyMatch(entry -> entry.header().records() > 0);
        run(
                log,
                () -> {
                    Optional<String> rejection =
                            (hasRecords ? quota.withRecords() : quota.withoutRecords())
                                    .apply(bytes);
                    if (rejection.isPresent()
                            && !retention.backlog().exists()
                            && entries.stream().anyMatch(WriteRetry::isCommand)) {
                        throw new LogUnavailableException(rejection.get());
                    }
                    log.append(batch, Deadline.never());
                });
    }

    /// Runs `change` of `log` until it succeeds. Fails if the log must be reopened first, or after
    /// [#stop].
    void run(SegmentedLog log, Runnable change) {
        while (true) {
            try {
                change.run();
                if (obstacle.isPresent()) {
                    logger.info("the disk accepts writes again");
                    obstacle = Optional.empty();
                }
                return;
            } catch (LogUnavailableException failure) {
                String why = String.valueOf(failure.getMessage());
                if (obstacle.isEmpty()) {
                    logger.warn("the disk accepts no writes, retrying: {}", why);
                }
                obstacle = Optional.of(why);
                if (!log.isWritable() || isStopped()) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isCommand(RaftEntry entry) {
        return entry.header().kind() == EntryKind.DATA
                && (entry.header().records() > 0
                        || entry.value().length() != EntryHeader.BYTES + TRIM_BYTES);
    }

    private boolean isStopped() {
        listener.run();
        try {
            return stopped.await(PAUSE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /// Why the disk accepts no writes; empty while it does.
    public Optional<String> obstacle() {
        return obstacle;
    }

    /// Runs `listener` after each failed attempt.
    public void onObstacle(Runnable listener) {
        this.listener = listener;
    }

    /// Whether [#stop] was called.
    public boolean isOver() {
        return stopped.getCount() == 0;
    }

    /// Ends all retries.
    public void stop() {
        stopped.countDown();
    }
}
