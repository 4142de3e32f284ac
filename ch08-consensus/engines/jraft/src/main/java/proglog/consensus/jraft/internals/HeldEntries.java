package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.LogManager;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/// Keeps a snapshot from releasing entries that a follower needs. Thread-safe.
///
/// Not every snapshot can wait: a backup needs one now, and one may have begun before the follower
/// appeared. JRaft releases entries when it tells its log of a snapshot. So the log is told later.
public final class HeldEntries {

    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    100, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final BooleanSupplier isOver;
    private final LogManager manager;
    private final LogId known; // the last snapshot that the log was told of; JRaft updates it
    private final LongPredicate isNeeded;
    private final ReentrantLock telling = new ReentrantLock();

    private HeldEntries(NodeImpl node, BooleanSupplier isOver, LongPredicate isNeeded) {
        this.isOver = isOver;
        this.manager = (LogManager) PrivateMember.LOG_MANAGER.get(node);
        this.known = (LogId) PrivateMember.LAST_SNAPSHOT.get(manager);
        this.isNeeded = isNeeded;
    }

    /// Holds the entries of `node`, which has started, while `isNeeded` accepts their index.
    public static void install(NodeImpl node, BooleanSupplier isOver, LongPredicate isNeeded) {
        HeldEntries held = new HeldEntries(node, isOver, isNeeded);
        Object snapshots = PrivateMember.SNAPSHOT_EXECUTOR.get(node);
        PrivateMember log = PrivateMember.SNAPSHOT_LOG_MANAGER;
        log.override(
                snapshots, PrivateMember.SET_SNAPSHOT, meta -> held.taken((SnapshotMeta) meta[0]));
        log.override(snapshots, PrivateMember.CLEAR_BUFFERED_LOGS, _ -> held.takenAgain());
    }

    // It releases the entries up to the known snapshot. To send the entry after that snapshot,
    // JRaft needs the term of the snapshot's last entry, too.
    private void taken(SnapshotMeta snapshot) {
        telling.lock();
        try {
            long last = known.getIndex();
            long index = snapshot.getLastIncludedIndex();
            boolean releases = last != 0 && last < index;
            if (releases
                    && isNeeded.test(last + 1)
                    && manager.getTerm(index) == snapshot.getLastIncludedTerm()) { // not received
                LATER.execute(() -> retry(snapshot));
            } else {
                manager.setSnapshot(snapshot);
            }
        } finally {
            telling.unlock();
        }
    }

    private void retry(SnapshotMeta snapshot) {
        if (!isOver.getAsBoolean()) {
            taken(snapshot);
        }
    }

    // Without a new entry, JRaft takes no snapshot, and releases all that the known one covers.
    private void takenAgain() {
        telling.lock();
        try {
            if (!isNeeded.test(known.getIndex())) {
                manager.clearBufferedLogs();
            }
        } finally {
            telling.unlock();
        }
    }
}
