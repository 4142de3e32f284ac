package proglog.raft.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import proglog.Bytes;
import proglog.raft.AppendEntries;
import proglog.raft.InstallSnapshot;
import proglog.raft.LogEntry;
import proglog.raft.Message;
import proglog.raft.PreVote;
import proglog.raft.ReadIndex;
import proglog.raft.RequestVote;
import proglog.raft.TimeoutNow;

/// Raft's messages as bytes: a number for the kind of message, and then its fields in their order.
public final class MessageBytes {

    private MessageBytes() {}

    /// `message` as another process gets it: equal, but with no object in common.
    public static Message copy(Message message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(message, new DataOutputStream(bytes));
            return read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        } catch (IOException impossible) { // the bytes stay in memory
            throw new IllegalStateException(impossible);
        }
    }

    public static void write(Message message, DataOutputStream out) throws IOException {
        switch (message) {
            case RequestVote m -> {
                begin(out, 1, m);
                out.writeLong(m.lastLogIndex());
                out.writeLong(m.lastLogTerm());
            }
            case RequestVote.Reply m -> {
                begin(out, 2, m);
                out.writeBoolean(m.voteGranted());
            }
            case PreVote m -> {
                begin(out, 3, m);
                out.writeLong(m.lastLogIndex());
                out.writeLong(m.lastLogTerm());
            }
            case PreVote.Reply m -> {
                begin(out, 4, m);
                out.writeBoolean(m.voteGranted());
            }
            case AppendEntries m -> {
                begin(out, 5, m);
                out.writeLong(m.prevLogIndex());
                out.writeLong(m.prevLogTerm());
                out.writeInt(m.entries().size());
                for (LogEntry entry : m.entries()) {
                    write(EntryBytes.encode(entry), out);
                }
                out.writeLong(m.leaderCommit());
                out.writeLong(m.call());
            }
            case AppendEntries.Reply m -> {
                begin(out, 6, m);
                out.writeBoolean(m.success());
                out.writeLong(m.matchIndex());
                out.writeLong(m.call());
            }
            case InstallSnapshot m -> {
                begin(out, 7, m);
                out.writeLong(m.lastIncludedIndex());
                out.writeLong(m.lastIncludedTerm());
                write(EntryBytes.names(m.voters()), out);
                out.writeInt(m.offset());
                write(m.data(), out);
                out.writeBoolean(m.done());
                out.writeLong(m.call());
            }
            case InstallSnapshot.Reply m -> {
                begin(out, 8, m);
                out.writeLong(m.lastIncludedIndex());
                out.writeInt(m.offset());
                out.writeLong(m.call());
            }
            case ReadIndex m -> {
                begin(out, 9, m);
                out.writeLong(m.read());
            }
            case ReadIndex.Reply m -> {
                begin(out, 10, m);
                out.writeLong(m.read());
                out.writeLong(m.readIndex());
            }
            case TimeoutNow m -> begin(out, 11, m);
        }
    }

    private static void begin(DataOutputStream out, int kind, Message message) throws IOException {
        out.writeByte(kind);
        out.writeLong(message.term());
        out.writeUTF(message.from());
    }

    private static void write(Bytes bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length());
        out.write(bytes.toByteArray());
    }

    /// Fails if there is no message, such as one of a later version.
    public static Message read(DataInputStream in) throws IOException {
        return read(in.readByte(), in.readLong(), in.readUTF(), in);
    }

    // Arguments are evaluated in their order, which is that of the fields.
    private static Message read(byte kind, long term, String from, DataInputStream in)
            throws IOException {
        return switch (kind) {
            case 1 -> new RequestVote(term, from, in.readLong(), in.readLong());
            case 2 -> new RequestVote.Reply(term, from, in.readBoolean());
            case 3 -> new PreVote(term, from, in.readLong(), in.readLong());
            case 4 -> new PreVote.Reply(term, from, in.readBoolean());
            case 5 -> appendEntries(term, from, in.readLong(), in);
            case 6 ->
                    new AppendEntries.Reply(
                            term, from, in.readBoolean(), in.readLong(), in.readLong());
            case 7 ->
                    new InstallSnapshot(
                            term,
                            from,
                            in.readLong(),
                            in.readLong(),
                            EntryBytes.voters(readBytes(in)),
                            in.readInt(),
                            readBytes(in),
                            in.readBoolean(),
                            in.readLong());
            case 8 ->
                    new InstallSnapshot.Reply(
                            term, from, in.readLong(), in.readInt(), in.readLong());
            case 9 -> new ReadIndex(term, from, in.readLong());
            case 10 -> new ReadIndex.Reply(term, from, in.readLong(), in.readLong());
            case 11 -> new TimeoutNow(term, from);
            default -> throw new IOException("a message of the unknown kind " + kind);
        };
    }

    private static AppendEntries appendEntries(
            long term, String from, long prevLogIndex, DataInputStream in) throws IOException {
        long prevLogTerm = in.readLong();
        List<LogEntry> entries = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            entries.add(EntryBytes.decode(prevLogIndex + entries.size() + 1, readBytes(in)));
        }
        return new AppendEntries(
                term, from, prevLogIndex, prevLogTerm, entries, in.readLong(), in.readLong());
    }

    private static Bytes readBytes(DataInputStream in) throws IOException {
        return Bytes.wrap(in.readNBytes(in.readInt()));
    }
}
