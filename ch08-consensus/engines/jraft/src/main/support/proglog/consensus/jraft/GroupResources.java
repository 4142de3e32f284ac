package proglog.consensus.jraft;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import proglog.consensus.ConsensusConfig;

/// What a Raft group may use of its node. For many threads.
///
/// @param isShared whether the group is one of [JRaftGroups]
/// @param throttle for followers that catch up
/// @param commandBytes counts the commands in flight
/// @param quota says why so many bytes of entries may not be written now
record GroupResources(
        boolean isShared,
        CatchUpThrottle throttle,
        AtomicLong commandBytes,
        LongFunction<Optional<String>> quota) {

    /// Of the cluster's own group.
    static GroupResources own(ConsensusConfig config) {
        return new GroupResources(
                false,
                new CatchUpThrottle(config.catchUpRate(), System.nanoTime()),
                new AtomicLong(),
                _ -> Optional.empty());
    }

    static GroupResources shared(CatchUpThrottle throttle, LongFunction<Optional<String>> quota) {
        return new GroupResources(true, throttle, new AtomicLong(), quota);
    }
}
