package proglog.consensus;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.CorruptLogException;
import proglog.Deadline;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.storage.SegmentedLog;

/// Fetches the records that a node's copy lacks from other nodes: the snapshots of engines that do
/// not lend their log hold no records.
///
/// Thread-safe. If a snapshot is restored before the other nodes are known, the records are fetched
/// as soon as they are known, or when the next batch is applied.
final class MissingRecords {

    private static final Logger logger = LoggerFactory.getLogger(MissingRecords.class);
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL_PERIOD = Duration.ofMillis(50);

    private final String self;
    private final SegmentedLog copy;
    private final AtomicReference<Instant> time;
    private final Function<ClusterNode, CommitLog> peers;
    private final CompletableFuture<Consensus<?>> cluster = new CompletableFuture<>();
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile long restored; // written by the thread that applies

    /// @param time what `copy` takes for the time of the next record
    MissingRecords(
            String self,
            SegmentedLog copy,
            AtomicReference<Instant> time,
            Function<ClusterNode, CommitLog> peers) {
        this.self = self;
        this.copy = copy;
        this.time = time;
        this.peers = peers;
    }

    /// The voters of `consensus` have the records.
    void attach(Consensus<?> consensus) {
        cluster.complete(consensus);
        try {
            fetch(restored, Deadline.after(Duration.ZERO));
        } catch (CorruptLogException later) {
            logger.info("fetching again before the next batch: {}", later.getMessage());
        }
    }

    /// A restored snapshot counts the records below `nextOffset`.
    void restored(long nextOffset) {
        restored = nextOffset;
        if (cluster.isDone()) {
            fetch(nextOffset);
        }
    }

    /// Returns when the copy has the records below `to`, except those that retention deleted on the
    /// other nodes.
    void fetch(long to) {
        if (copy.offsets().next() < to) {
            fetch(to, Deadline.after(PATIENCE));
        }
    }

    private void fetch(long to, Deadline deadline) {
        fetching.lock();
        try {
            while (copy.offsets().next() < to) {
                if (!fetchFromAny(to) && !deadline.pause(POLL_PERIOD)) {
                    throw new CorruptLogException(
                            "the replica ends at %s, and no node provides the records below %s"
                                    .formatted(copy.offsets().next(), to));
                }
            }
        } finally {
            fetching.unlock();
        }
    }

    private boolean fetchFromAny(long to) {
        for (ClusterNode node : others()) {
            try {
                long from = copy.offsets().next();
                fetch(peers.apply(node), to);
                logger.info("fetched the records [{}, {}) from {}", from, to, node.name());
                return true;
            } catch (CommitLogException failure) {
                logger.info("cannot fetch records from {}: {}", node.name(), failure.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return false;
    }

    private List<ClusterNode> others() {
        return cluster.isDone()
                ? cluster.join().nodes().stream().filter(node -> !node.name().equals(self)).toList()
                : List.of();
    }

    private void fetch(CommitLog peer, long to) throws InterruptedException {
        OffsetRange there = peer.offsets();
        if (there.next() < to) {
            throw new LogUnavailableException("it ends at " + there.next());
        }
        if (copy.offsets().next() < there.first()) {
            copy.reset(there.first());
        }
        try (LogCursor cursor = peer.follow(copy.offsets().next())) {
            while (copy.offsets().next() < to) {
                LogRecord record = cursor.next();
                time.set(record.appendedAt());
                copy.append(record.value());
            }
        }
    }
}
