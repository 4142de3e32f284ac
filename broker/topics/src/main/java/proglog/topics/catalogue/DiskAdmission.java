package proglog.topics.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;

/// Lets the leaders on a node reject commands for which there is no [DiskSpace], before they are in
/// Raft's log. There they would wait for room, and what frees room or ends a transaction would wait
/// behind them. Such commands bypass the admission. Thread-safe.
public final class DiskAdmission {

    private static final String OTHERS_ARE_FULL =
            "the disks of too many other nodes are full: delete a topic, lower its retention, or"
                    + " enlarge their volumes";

    private final AtomicLong inFlight = new AtomicLong(); // bytes, while there is little room
    private final AtomicLong budget = new AtomicLong(); // of the default log, in the same case
    private volatile long followersRoom = DiskSpace.PLENTY_BYTES; // by the disk's watch
    private volatile Map<String, Long> rooms = Map.of(); // the same; empty while all have room
    private volatile Optional<DiskSpace> disk = Optional.empty(); // set once, by heed
    private volatile Optional<Consensus<?>> defaultLog = Optional.empty(); // set by its start

    /// Uses `space` from now on.
    public void heed(DiskSpace space) {
        disk = Optional.of(space);
    }

    /// A majority of the nodes has `room` each. A follower in the default log must store whatever
    /// its leader sends, so the leader admits only a part of that until the next call.
    public void majorityHas(long room) {
        budget.set(room / 2);
        followersRoom = room;
    }

    /// The nodes that are up have reported `rooms`, by their names.
    public void nodesHave(Map<String, Long> rooms) {
        this.rooms = rooms.containsValue(0L) ? Map.copyOf(rooms) : Map.of();
    }

    /// What the engine of the default log has started, without this admission.
    public Consensus<?> defaultLog() {
        return defaultLog.orElseThrow();
    }

    void started(Consensus<?> engine) {
        defaultLog = Optional.of(engine);
    }

    /// Why there is no room for any append.
    public Optional<String> obstacle() {
        return disk.flatMap(DiskSpace::obstacle);
    }

    /// As [#admit] for a partition. It also rejects a command that cannot be committed without one
    /// of the `voters` whose disk is full.
    public <R> CompletableFuture<R> admitToPartition(
            long bytes,
            Supplier<List<ClusterNode>> voters,
            Supplier<CompletableFuture<R>> proposal) {
        Map<String, Long> known = rooms;
        if (!known.isEmpty()) {
            List<Long> theirs =
                    voters.get().stream().map(one -> known.getOrDefault(one.name(), -1L)).toList();
            if (theirs.contains(0L)
                    && theirs.stream().filter(room -> room > 0).count() <= theirs.size() / 2) {
                return rejected(obstacle().orElse(OTHERS_ARE_FULL));
            }
        }
        return admit(bytes, false, proposal);
    }

    /// Runs `proposal` of a command of `bytes`, or fails with the reason why there is no room.
    <R> CompletableFuture<R> admit(
            long bytes, boolean isOfDefaultLog, Supplier<CompletableFuture<R>> proposal) {
        long theirs = followersRoom;
        if (isOfDefaultLog
                && theirs < DiskSpace.PLENTY_BYTES
                && (theirs < Math.max(bytes, DiskSpace.LEAST_BYTES)
                        || budget.getAndAdd(-bytes) <= 0)) {
            return rejected(obstacle().orElse(OTHERS_ARE_FULL));
        }
        long room = disk.isPresent() ? disk.get().room() : DiskSpace.PLENTY_BYTES;
        if (room == DiskSpace.PLENTY_BYTES) {
            return proposal.get();
        }
        if (inFlight.addAndGet(bytes) > room || room < DiskSpace.LEAST_BYTES) {
            inFlight.addAndGet(-bytes);
            return rejected(disk.orElseThrow().rejection());
        }
        try {
            CompletableFuture<R> result = proposal.get();
            var _ = result.whenComplete((_, _) -> inFlight.addAndGet(-bytes));
            return result;
        } catch (RuntimeException failure) {
            inFlight.addAndGet(-bytes);
            throw failure;
        }
    }

    private static <R> CompletableFuture<R> rejected(String reason) {
        return CompletableFuture.failedFuture(new LogUnavailableException(reason));
    }
}
