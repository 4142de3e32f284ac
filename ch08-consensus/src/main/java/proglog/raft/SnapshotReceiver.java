package proglog.raft;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import proglog.Bytes;

/// Installs a leader's snapshot: figure 13, "InstallSnapshot RPC". Not thread-safe.
final class SnapshotReceiver {

    private final ServerState state;
    private final ByteArrayOutputStream chunks = new ByteArrayOutputStream();
    private long lastIncludedIndex; // of the snapshot that the chunks belong to
    private Optional<Snapshot> installed = Optional.empty();

    SnapshotReceiver(ServerState state) {
        this.state = state;
    }

    void accept(InstallSnapshot request) {
        // 1. Reply immediately if term < currentTerm
        boolean isNext = request.term() >= state.currentTerm() && write(request);
        if (isNext && request.done()) {
            install(request);
            chunks.reset();
            state.sendOnceStored(
                    request.leaderId(),
                    new AppendEntries.Reply(
                            state.currentTerm(),
                            state.id(),
                            true,
                            request.lastIncludedIndex(),
                            request.call()));
        } else {
            // 4. Reply and wait for more data chunks if done is false
            reply(request);
        }
    }

    /// Appends a chunk to the earlier chunks. Drops the chunk and returns false if it is out of
    /// order.
    private boolean write(InstallSnapshot request) {
        // 2. Create new snapshot file if first chunk (offset is 0)
        if (request.offset() == 0) {
            chunks.reset();
            lastIncludedIndex = request.lastIncludedIndex();
        }
        // 3. Write data into snapshot file at given offset
        boolean isNext =
                request.lastIncludedIndex() == lastIncludedIndex
                        && request.offset() == chunks.size();
        if (isNext) {
            chunks.writeBytes(request.data().toByteArray());
        }
        return isNext;
    }

    /// Installs the snapshot once `request` has delivered the last chunk.
    private void install(InstallSnapshot request) {
        long index = request.lastIncludedIndex();
        // 6. If existing log entry has same index and term as snapshot's last included entry,
        // retain log entries following it and reply
        if (!state.log().contains(index, request.lastIncludedTerm())) {
            // 5. Save snapshot file, discard any existing or partial snapshot with a smaller index
            // 7. Discard the entire log
            // 8. Reset state machine using snapshot contents (and load snapshot's configuration)
            Snapshot snapshot =
                    new Snapshot(
                            index,
                            request.lastIncludedTerm(),
                            request.voters(),
                            Bytes.wrap(chunks.toByteArray()));
            state.log().reset(snapshot);
            installed = Optional.of(snapshot);
        }
        state.commitUpTo(index);
    }

    private void reply(InstallSnapshot request) {
        int offset = request.lastIncludedIndex() == lastIncludedIndex ? chunks.size() : 0;
        state.sendOnceStored(
                request.leaderId(),
                new InstallSnapshot.Reply(
                        state.currentTerm(),
                        state.id(),
                        request.lastIncludedIndex(),
                        offset,
                        request.call()));
    }

    /// The snapshot that was installed since the last call.
    Optional<Snapshot> takeInstalled() {
        Optional<Snapshot> taken = installed;
        installed = Optional.empty();
        return taken;
    }
}
