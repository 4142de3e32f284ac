package proglog.consensus.jraft;

import static java.lang.invoke.MethodType.methodType;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.Replicator.State;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.concurrent.ScheduledFuture;

/// Ends the pauses that a leader makes in its calls to a follower. JRaft has no public method for
/// that.
///
/// After a failed call JRaft pauses for one heartbeat period, which is 1.6 s in [JRaftGroups]. A
/// link that breaks fails the calls of all its groups, and their appends would wait so long.
///
/// If a follower rejects an append while a snapshot is in flight, JRaft forgets all its calls, but
/// goes on waiting for the snapshot's response. That pause would never end.
final class ReplicatorPause {

    private static final MethodHandle END;
    private static final MethodHandle BEGIN;
    private static final VarHandle STATE;
    private static final VarHandle CALLS;
    private static final VarHandle TIMER;

    static {
        try {
            Class<?> type = Replicator.class;
            var lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            END =
                    lookup.findStatic(
                            type, "unBlockAndSendNow", methodType(void.class, ThreadId.class));
            BEGIN =
                    lookup.findVirtual(
                            type, "block", methodType(void.class, long.class, int.class));
            STATE = lookup.findVarHandle(type, "state", State.class);
            CALLS = lookup.findVarHandle(type, "inflights", ArrayDeque.class);
            TIMER = lookup.findVarHandle(type, "blockTimer", ScheduledFuture.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of JRaft is not known", e);
        }
    }

    private ReplicatorPause() {}

    /// Makes `replicator` probe its follower now, if it pauses. It waits for the replicator's lock.
    static void end(ThreadId replicator) {
        try {
            END.invokeExact(replicator);
        } catch (Throwable failure) {
            throw new IllegalStateException("a pause could not be ended", failure);
        }
    }

    /// Makes `replicator` probe its follower if it waits for nothing that could come. Does not
    /// wait.
    static void endIfEndless(ThreadId replicator) {
        if (waitsInVain((Replicator) replicator.getData())) { // only a guess without the lock
            Thread.ofVirtual().name("raft-retry").start(() -> restart(replicator));
        }
    }

    // A failed heartbeat turns the state Snapshot into Probe, but sends no probe.
    private static boolean waitsInVain(Replicator replicator) {
        State state = (State) STATE.getVolatile(replicator);
        return (state == State.Snapshot || state == State.Probe)
                && ((ArrayDeque<?>) CALLS.get(replicator)).isEmpty()
                && TIMER.get(replicator) == null;
    }

    private static void restart(ThreadId id) {
        if (!(id.lock() instanceof Replicator replicator)) {
            return;
        }
        if (!waitsInVain(replicator)) {
            id.unlock();
            return;
        }
        STATE.setVolatile(replicator, State.Probe);
        try {
            BEGIN.invokeExact(replicator, Utils.nowMs(), 0); // it unlocks
        } catch (Throwable failure) {
            throw new IllegalStateException("a pause could not be begun", failure);
        }
        end(id);
    }
}
