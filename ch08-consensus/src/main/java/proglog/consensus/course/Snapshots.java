package proglog.consensus.course;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.raft.LogEntry;
import proglog.raft.RaftCore;
import proglog.raft.Snapshot;

/// Takes snapshots of the state machine as the log grows, and has Raft discard entries. For Raft's
/// thread only.
///
/// Raft keeps its entries in memory. Those after the last snapshot but one stay there, so that a
/// follower which lags a little needs no snapshot; and, up to a limit, those that a connected
/// follower lacks, or it would have to begin again with each snapshot.
final class Snapshots {

    private static final Logger logger = LoggerFactory.getLogger(Snapshots.class);
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    private static final int ENTRY_BYTES = 100; // what an entry takes in memory besides its content

    private final NodeStorage storage;
    private final PeerMessages peers;
    private final AddressBook addresses;
    private final Applier<?> applier;
    private final RaftInputs inputs;
    private final long everyBytes;
    private long appendedBytes; // so far
    private long lastBytes; // had been appended at the last snapshot
    private long beforeBytes; // at the one before
    private long discardedBytes; // Raft has discarded them
    private boolean isUnderWay;
    private final List<CompletableFuture<Void>> stored = new ArrayList<>();

    /// @param everyBytes how much is appended between two snapshots, at most
    Snapshots(
            NodeStorage storage,
            PeerMessages peers,
            AddressBook addresses,
            Applier<?> applier,
            RaftInputs inputs,
            long everyBytes) {
        this.storage = storage;
        this.peers = peers;
        this.addresses = addresses;
        this.applier = applier;
        this.inputs = inputs;
        this.everyBytes = Math.min(everyBytes, HEAP_BYTES / 16);
    }

    void appended(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            appendedBytes += ENTRY_BYTES;
            if (entry.content() instanceof LogEntry.Command(Bytes command)) {
                appendedBytes += command.length();
            }
        }
    }

    /// Tells that snapshots are stored, and takes one if it is due.
    void proceed() {
        stored.forEach(done -> done.complete(null));
        stored.clear();
        if (!isUnderWay && appendedBytes - lastBytes >= everyBytes) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            var _ =
                    done.exceptionally(failure -> {
                        logger.warn("cannot take a snapshot now: {}", failure.getMessage());
                        return null;
                    });
            take(done);
        }
    }

    /// Takes a snapshot of what is applied when the earlier entries are.
    void take(CompletableFuture<Void> done) {
        isUnderWay = true;
        beforeBytes = lastBytes;
        lastBytes = appendedBytes;
        applier.then(() -> {
            try {
                Bytes state = applier.state();
                long index = applier.applied();
                inputs.add(raft -> store(raft, index, state, done));
            } catch (IOException | RuntimeException e) {
                inputs.add(_ -> isUnderWay = false);
                done.completeExceptionally(new LogUnavailableException("no snapshot: " + e, e));
            }
        });
    }

    private void store(RaftCore raft, long index, Bytes state, CompletableFuture<Void> done) {
        isUnderWay = false;
        if (!raft.takesSnapshots()) {
            done.completeExceptionally(
                    new LogUnavailableException("no snapshot: this Raft keeps its whole log"));
            return;
        }
        Snapshot before = storage.snapshot();
        if (index
                > Math.max(before.lastIncludedIndex(), raft.log().snapshot().lastIncludedIndex())) {
            try {
                storage.store(raft.snapshot(index, SnapshotData.of(addresses.toNote(), state)));
            } catch (IOException | LogUnavailableException e) {
                done.completeExceptionally(new LogUnavailableException("no snapshot: " + e, e));
                return;
            }
            if (appendedBytes - discardedBytes > HEAP_BYTES / 4
                    || !isAnyBehind(raft, before.lastIncludedIndex())) {
                raft.compact(before);
                discardedBytes = beforeBytes;
            }
        }
        stored.add(done);
    }

    private boolean isAnyBehind(RaftCore raft, long index) {
        return raft.matchIndexes().entrySet().stream()
                .anyMatch(follower ->
                        follower.getValue() < index && peers.isConnected(follower.getKey()));
    }
}
