package proglog.consensus.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.rpc.PeerRpcClient;

/// Sees to it that JRaft's wait for a new voter ends. Until then JRaft rejects all other changes of
/// voters, and a transfer of leadership. Not thread-safe.
///
/// JRaft learns that the node has caught up only from a response to entries, and only while
/// `Replicator.waitForCaughtUp` is in effect. It renews that wait after each election timeout. If
/// the last response comes before or between two waits, an idle leader would wait for ever. So the
/// leader proposes an empty entry.
///
/// JRaft gives up a node when its heartbeats are late for one election timeout, as on a busy node
/// or network, and never one that responds in time but stores nothing. So this class decides: it
/// vouches for a connected node, until the node has stalled. Then the leader sends it no heartbeat.
final class CatchUpWatch implements LockedNode.Watch {

    private static final Logger logger = LoggerFactory.getLogger(CatchUpWatch.class);
    private static final Duration PERIOD = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    PERIOD.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final JRaftNode raft;
    private final PeerId added;
    private final CompletableFuture<?> change;
    private long next; // the highest next index of the node so far
    private Duration still = Duration.ZERO; // since that has grown
    private Duration extra = Duration.ZERO; // the most that was granted since then
    private volatile boolean hasGivenUp; // set once

    private CatchUpWatch(JRaftNode raft, PeerId added, CompletableFuture<?> change) {
        this.raft = raft;
        this.added = added;
        this.change = change;
    }

    /// Watches `added` until `change` has ended.
    static CatchUpWatch start(JRaftNode raft, PeerId added, CompletableFuture<?> change) {
        CatchUpWatch watch = new CatchUpWatch(raft, added, change);
        raft.node().watches().add(watch);
        LATER.execute(watch::look);
        return watch;
    }

    @Override
    public boolean vouchesFor(PeerId peer) {
        return peer.equals(added)
                && !change.isDone()
                && raft.calls()
                        .filter(calls -> calls.checkConnection(peer.getEndpoint()))
                        .isPresent();
    }

    private void look() {
        boolean isWaiting = !change.isDone() && !raft.node().voters().contains(added);
        if (isWaiting && raft.calls().filter(this::advances).isPresent()) {
            LATER.execute(this::look);
        } else {
            raft.node().watches().remove(this);
        }
    }

    private boolean advances(PeerRpcClient calls) {
        long now = calls.nextIndex(added);
        still = now > next ? Duration.ZERO : still.plus(PERIOD);
        Duration granted = raft.patience(added.getEndpoint()::equals);
        extra = now > next || granted.compareTo(extra) > 0 ? granted : extra;
        next = Math.max(next, now);
        // A leader with an obstacle has to hand over.
        if (still.compareTo(PATIENCE.plus(extra)) > 0 || raft.obstacle().isPresent()) {
            logger.warn("{} is not catching up, and does not become a voter for now", added);
            hasGivenUp = true;
            calls.failCallsTo(added, change);
            return false;
        }
        if (now >= raft.log().nextIndex()) {
            var _ = raft.note(List.of()); // if it fails, the next look proposes another
        }
        return true;
    }

    /// Whether it has ended the change, because the node stalled.
    boolean hasGivenUp() {
        return hasGivenUp;
    }
}
