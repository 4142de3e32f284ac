package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.LogManager;
import java.util.concurrent.atomic.AtomicBoolean;

/// The front of the log that JRaft reads no more. Thread-safe.
///
/// JRaft releases the entries before its last snapshot but one, and tells the log so through the
/// queue of writes, which stalls while the disk is full. Its `LogManager` can do better, but the
/// node has no method that returns it. So this class reads the private field.
public final class ReleasedEntries {

    private final LogManager manager;
    private final AtomicBoolean isReleasing = new AtomicBoolean();

    private ReleasedEntries(LogManager manager) {
        this.manager = manager;
    }

    /// Those of `node`, which has been started.
    public static ReleasedEntries of(NodeImpl node) {
        return new ReleasedEntries((LogManager) PrivateMember.LOG_MANAGER.get(node));
    }

    /// The first index that JRaft may still read.
    public long end() {
        return manager.getFirstLogIndex();
    }

    /// Releases all entries up to the last snapshot, and then runs `next`. Returns at once: JRaft
    /// moves [#end], and may then wait for a place in its queue.
    public void extendToSnapshot(Runnable next) {
        if (isReleasing.compareAndSet(false, true)) {
            Thread.ofVirtual()
                    .name("raft-release")
                    .start(() -> {
                        try {
                            manager.clearBufferedLogs();
                        } finally {
                            isReleasing.set(false);
                        }
                        next.run();
                    });
        }
    }
}
