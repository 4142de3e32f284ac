package proglog.consensus.jraft.rpc;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.PeerNetwork;
import proglog.consensus.engine.Watchdog;
import proglog.consensus.jraft.log.Quota;
import proglog.consensus.jraft.threads.GroupThreads;
import proglog.consensus.jraft.threads.Mailbox;
import proglog.consensus.jraft.threads.ProposalGate;
import proglog.consensus.jraft.threads.SharedTimer;

/// What a Raft group may use of its node. Thread-safe.
///
/// @param isShared whether the group is one of `JRaftGroups`
/// @param throttle for followers that catch up
/// @param commandBytes counts the commands in flight
/// @param quota says why so many bytes of entries may not be written now
/// @param control the cluster's own group serves these streams, and the others call over them
/// @param commitTimer the timer of the group's [CommitIndexNotifier]
/// @param stalled the watchdogs of those groups that make no progress
/// @param gate is the same for all groups of the node
public record GroupResources(
        boolean isShared,
        CatchUpThrottle throttle,
        AtomicLong commandBytes,
        Quota quota,
        Optional<ControlStreams> control,
        ObjLongConsumer<Runnable> commitTimer,
        Set<Watchdog> stalled,
        ProposalGate gate) {

    private static final int LINGERS_PER_TIMEOUT = 4;

    /// Of the cluster's own group. Without its `network`, the node has no control streams.
    public static GroupResources own(ConsensusConfig config, Optional<PeerNetwork> network) {
        Duration linger = config.electionTimeout().dividedBy(LINGERS_PER_TIMEOUT);
        return new GroupResources(
                false,
                new CatchUpThrottle(config.catchUpRate(), System.nanoTime()),
                new AtomicLong(),
                Quota.NONE,
                network.map(own -> new ControlStreams(own, linger)),
                SharedTimer::after,
                ConcurrentHashMap.newKeySet(),
                new ProposalGate(GroupThreads.WORKERS));
    }

    /// Of the further groups of the same node.
    public GroupResources shared(Quota quota) {
        return new GroupResources(
                true,
                throttle,
                new AtomicLong(),
                quota,
                control,
                new CommitIndexNotifier.Rounds((task, nanos) ->
                        SharedTimer.after(() -> GroupThreads.WORKERS.execute(task), nanos)),
                ConcurrentHashMap.newKeySet(),
                gate);
    }

    /// A new mailbox for short steps of the group.
    Mailbox mailbox() {
        return new Mailbox(isShared ? GroupThreads.WORKERS : GroupThreads.BLOCKING);
    }
}
