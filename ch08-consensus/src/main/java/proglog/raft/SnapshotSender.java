package proglog.raft;

import java.util.HashMap;
import java.util.Map;
import proglog.Bytes;

/// Sends the leader's snapshot to followers that need entries which it stands for (§7). Lives for
/// one term. Not thread-safe.
final class SnapshotSender {

    private final ServerState state;
    private final Map<String, Integer> offsets = new HashMap<>(); // of the next chunk, by follower
    private long lastIncludedIndex; // of the snapshot that the offsets are for

    SnapshotSender(ServerState state) {
        this.state = state;
    }

    void sendChunk(String follower, long call) {
        Snapshot snapshot = state.log().snapshot();
        if (lastIncludedIndex != snapshot.lastIncludedIndex()) {
            lastIncludedIndex = snapshot.lastIncludedIndex();
            offsets.clear();
        }
        int offset = offsets.getOrDefault(follower, 0);
        int length = Math.min(state.config().maxMessageBytes(), snapshot.data().length() - offset);
        Bytes chunk = snapshot.data().slice(offset, length);
        state.send(
                follower,
                new InstallSnapshot(
                        state.currentTerm(),
                        state.id(),
                        snapshot.lastIncludedIndex(),
                        snapshot.lastIncludedTerm(),
                        snapshot.voters(),
                        offset,
                        chunk,
                        offset + length == snapshot.data().length(),
                        call));
    }

    void receive(InstallSnapshot.Reply reply) {
        if (reply.lastIncludedIndex() == lastIncludedIndex) {
            offsets.put(reply.from(), reply.offset());
        }
    }
}
