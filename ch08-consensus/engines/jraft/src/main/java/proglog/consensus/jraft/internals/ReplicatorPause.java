package proglog.consensus.jraft.internals;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.Replicator.State;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import java.util.ArrayDeque;

/// Ends the pauses that a leader makes in its calls to a follower. JRaft has no public method for
/// that.
///
/// After a failed call JRaft pauses for one heartbeat period, which is 1.6 s in `JRaftGroups`. A
/// link that breaks fails the calls of all its groups, and their appends would wait so long.
///
/// If a follower rejects an append while a snapshot is in flight, JRaft forgets all its calls, but
/// goes on waiting for the snapshot's response. That pause would never end.
public final class ReplicatorPause {

    private ReplicatorPause() {}

    /// Makes `replicator` probe its follower now, if it pauses. It waits for the replicator's lock.
    public static void end(ThreadId replicator) {
        PrivateMember.END_PAUSE.call(null, replicator);
    }

    /// Makes `replicator` probe its follower if it waits for nothing that could come. Does not
    /// wait.
    public static void endIfEndless(ThreadId replicator) {
        if (waitsInVain((Replicator) replicator.getData())) { // only a guess without the lock
            Thread.ofVirtual().name("raft-retry").start(() -> restart(replicator));
        }
    }

    // A failed heartbeat turns the state Snapshot into Probe, but sends no probe.
    private static boolean waitsInVain(Replicator replicator) {
        State state = (State) PrivateMember.REPLICATOR_STATE.get(replicator);
        return (state == State.Snapshot || state == State.Probe)
                && ((ArrayDeque<?>) PrivateMember.CALLS_IN_FLIGHT.get(replicator)).isEmpty()
                && PrivateMember.PAUSE_TIMER.get(replicator) == null;
    }

    private static void restart(ThreadId id) {
        if (!(id.lock() instanceof Replicator replicator)) {
            return;
        }
        if (!waitsInVain(replicator)) {
            id.unlock();
            return;
        }
        PrivateMember.REPLICATOR_STATE.set(replicator, State.Probe);
        PrivateMember.BEGIN_PAUSE.call(replicator, Utils.nowMs(), 0); // it unlocks
        end(id);
    }
}
