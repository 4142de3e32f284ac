package proglog.consensus.jraft;

import java.util.concurrent.atomic.AtomicLong;
import proglog.consensus.ConsensusConfig;

/// What a Raft group may use of its node. For many threads.
///
/// @param isShared whether the group is one of [JRaftGroups]
/// @param throttle for followers that catch up
/// @param commandBytes counts the commands in flight
record Allowance(boolean isShared, CatchUpThrottle throttle, AtomicLong commandBytes) {

    /// Of the cluster's own group.
    static Allowance own(ConsensusConfig config) {
        return of(config, false);
    }

    static Allowance shared(ConsensusConfig config) {
        return of(config, true);
    }

    private static Allowance of(ConsensusConfig config, boolean isShared) {
        return new Allowance(
                isShared,
                new CatchUpThrottle(config.catchUpRate(), System.nanoTime()),
                new AtomicLong());
    }
}
