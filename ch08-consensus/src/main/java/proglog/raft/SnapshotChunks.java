package proglog.raft;

import static proglog.raft.RaftServer.HEARTBEAT_TICKS;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.Bytes;

/// Carries a large snapshot from one [RaftServer] to another in chunks, so that both see one
/// [InstallSnapshot]. Not thread-safe.
///
/// One chunk is on its way at a time, and the follower's reply asks for the next. Meanwhile the
/// follower gets heartbeats that name the snapshot's last entry. They keep it from starting an
/// election, and it accepts one only when it has that entry, which ends the transfer.
final class SnapshotChunks {

    static final int CHUNK_BYTES = 1024 * 1024;
    private static final int SMALL_BYTES = 1024; // may be sent as often as a server likes

    /// A snapshot on its way to one follower.
    private static final class Transfer {
        private final InstallSnapshot whole;
        private int offset; // of the chunk that was sent last
        private boolean hasMoved = true; // since the last heartbeat

        Transfer(InstallSnapshot whole) {
            this.whole = whole;
        }
    }

    private final String id;
    private final Map<String, Transfer> transfers = new LinkedHashMap<>(); // by follower
    private final List<OutgoingMessage> outbox = new ArrayList<>();
    private Optional<InstallSnapshot> first = Optional.empty(); // of the received chunks
    private ByteArrayOutputStream received = new ByteArrayOutputStream();

    SnapshotChunks(String id) {
        this.id = id;
    }

    /// What leaves the node now, if the server has sent `messages`.
    List<OutgoingMessage> outgoing(List<OutgoingMessage> messages) {
        for (OutgoingMessage sent : messages) {
            if (sent.message() instanceof InstallSnapshot whole
                    && whole.data().length() > SMALL_BYTES) {
                begin(sent.to(), whole);
            } else {
                outbox.add(sent);
            }
        }
        return ServerEffects.take(outbox);
    }

    // A server sends its snapshot again and again, until the follower has acknowledged it.
    private void begin(String follower, InstallSnapshot whole) {
        Transfer running = transfers.get(follower);
        if (running == null || !isSameSnapshot(running.whole, whole)) {
            Transfer transfer = new Transfer(whole);
            transfers.put(follower, transfer);
            sendChunk(follower, transfer);
        }
    }

    // Two servers may encode the same state differently, so the sender's term counts too.
    private static boolean isSameSnapshot(InstallSnapshot one, InstallSnapshot other) {
        return one.term() == other.term() && one.lastIncludedIndex() == other.lastIncludedIndex();
    }

    private void sendChunk(String follower, Transfer transfer) {
        InstallSnapshot whole = transfer.whole;
        int left = whole.data().length() - transfer.offset;
        Bytes data = whole.data().slice(transfer.offset, Math.min(left, CHUNK_BYTES));
        outbox.add(
                new OutgoingMessage(
                        follower, with(whole, transfer.offset, data, left <= CHUNK_BYTES)));
    }

    private static InstallSnapshot with(InstallSnapshot of, int offset, Bytes data, boolean done) {
        return new InstallSnapshot(
                of.term(),
                of.leaderId(),
                of.lastIncludedIndex(),
                of.lastIncludedTerm(),
                of.voters(),
                offset,
                data,
                done,
                of.call());
    }

    /// The server has had its tick of this number, and is in `term` with these `voters` now.
    void tick(long ticks, long term, VoterSet voters) {
        transfers.keySet().retainAll(voters.servers());
        transfers.values().removeIf(transfer -> transfer.whole.term() != term);
        if (first.isPresent() && first.get().term() < term) {
            dropReceived();
        }
        if (ticks % HEARTBEAT_TICKS == 0) {
            transfers.forEach(this::beat);
        }
    }

    private void beat(String follower, Transfer transfer) {
        InstallSnapshot whole = transfer.whole;
        long index = whole.lastIncludedIndex();
        var heartbeat =
                new AppendEntries(
                        whole.term(),
                        id,
                        index,
                        whole.lastIncludedTerm(),
                        List.of(),
                        index,
                        whole.call());
        outbox.add(new OutgoingMessage(follower, heartbeat));
        if (!transfer.hasMoved) {
            sendChunk(follower, transfer);
        }
        transfer.hasMoved = false;
    }

    /// A follower asks for a chunk. After a restart that is the first one.
    void proceed(InstallSnapshot.Reply reply) {
        Transfer transfer = transfers.get(reply.from());
        if (transfer != null
                && reply.term() == transfer.whole.term()
                && reply.lastIncludedIndex() == transfer.whole.lastIncludedIndex()
                && reply.offset() != transfer.offset) {
            transfer.offset = reply.offset();
            transfer.hasMoved = true;
            sendChunk(reply.from(), transfer);
        }
    }

    /// A follower has the leader's log up to `index`.
    void acknowledged(String follower, long index) {
        Transfer transfer = transfers.get(follower);
        if (transfer != null && transfer.whole.lastIncludedIndex() <= index) {
            transfers.remove(follower);
        }
    }

    /// Takes a chunk. Returns the whole snapshot if that was the last one.
    Optional<InstallSnapshot> collect(InstallSnapshot chunk) {
        if (chunk.offset() == 0 && chunk.done()) {
            return Optional.of(chunk);
        }
        if (first.isEmpty() || isLater(chunk, first.get())) {
            dropReceived();
            first = Optional.of(with(chunk, 0, Bytes.EMPTY, false));
        }
        if (!isSameSnapshot(first.orElseThrow(), chunk)) {
            return Optional.empty(); // a late chunk of a transfer that was given up
        }
        if (chunk.offset() == received.size()) {
            received.writeBytes(chunk.data().toByteArray());
            if (chunk.done()) {
                Bytes data = Bytes.wrap(received.toByteArray());
                dropReceived();
                return Optional.of(with(chunk, 0, data, true));
            }
        }
        var next =
                new InstallSnapshot.Reply(
                        chunk.term(), id, chunk.lastIncludedIndex(), received.size(), chunk.call());
        outbox.add(new OutgoingMessage(chunk.from(), next));
        return Optional.empty();
    }

    private static boolean isLater(InstallSnapshot one, InstallSnapshot other) {
        return one.term() == other.term()
                ? one.lastIncludedIndex() > other.lastIncludedIndex()
                : one.term() > other.term();
    }

    private void dropReceived() {
        first = Optional.empty();
        received = new ByteArrayOutputStream(); // reset would keep the memory
    }
}
