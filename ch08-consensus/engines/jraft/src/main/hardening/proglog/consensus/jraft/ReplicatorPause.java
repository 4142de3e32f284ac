package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.util.ThreadId;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// Ends the pause that a leader makes after a failed call to a follower.
///
/// JRaft pauses for one heartbeat period, which is 1.6 s in [JRaftGroups]. A link that breaks fails
/// the calls of all its groups, and their appends would wait so long. The method that ends the
/// pause is not public.
final class ReplicatorPause {

    private static final MethodHandle END = find();

    private ReplicatorPause() {}

    private static MethodHandle find() {
        try {
            return MethodHandles.privateLookupIn(Replicator.class, MethodHandles.lookup())
                    .findStatic(
                            Replicator.class,
                            "unBlockAndSendNow",
                            MethodType.methodType(void.class, ThreadId.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of JRaft is not known", e);
        }
    }

    /// Makes `replicator` probe its follower now, if it pauses. It waits for the replicator's lock.
    static void end(ThreadId replicator) {
        try {
            END.invokeExact(replicator);
        } catch (Throwable failure) {
            throw new IllegalStateException("a pause could not be ended", failure);
        }
    }
}
