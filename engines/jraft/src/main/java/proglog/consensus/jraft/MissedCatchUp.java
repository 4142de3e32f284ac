package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Tells JRaft again that a node has caught up, so that the node gets its vote.
///
/// JRaft learns of it only from an answer to entries, and only while `Replicator.waitForCaughtUp`
/// is in effect. It renews that wait after each election time-out. If the last answer comes before
/// or between two waits, an idle leader would wait for ever, and refuse all other changes.
final class MissedCatchUp {

    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    500, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private MissedCatchUp() {}

    /// Until `change` has ended, proposes an empty entry whenever `added` has all entries and no
    /// vote.
    static void watch(JRaftNode raft, PeerId added, Future<?> change) {
        LATER.execute(() -> {
            if (change.isDone() || raft.node().getCurrentConf().contains(added)) {
                return;
            }
            long next = raft.calls().map(calls -> calls.nextIndex(added)).orElse(0L);
            if (next >= raft.log().nextIndex()) {
                var _ = raft.note(List.of()); // if it fails, the next check proposes another
            }
            watch(raft, added, change);
        });
    }
}
