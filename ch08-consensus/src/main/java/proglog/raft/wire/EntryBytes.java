package proglog.raft.wire;

import java.nio.ByteBuffer;
import java.util.List;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.raft.LogEntry;
import proglog.raft.VoterSet;

/// A log entry as bytes, in the log and in messages. Its index is known from its place.
///
/// ```
///  0      1      9
/// ┌──────┬──────┬─────────┐
/// │ kind │ term │ content │  a command, nothing, or the names of the voters
/// └──────┴──────┴─────────┘
/// ```
public final class EntryBytes {

    static final int HEADER_BYTES = 9;

    private static final byte COMMAND = 1;
    private static final byte BLANK = 2;
    private static final byte VOTERS = 3;

    private EntryBytes() {}

    public static Bytes encode(LogEntry entry) {
        return switch (entry.content()) {
            case LogEntry.Command command -> encode(COMMAND, entry.term(), command.bytes());
            case LogEntry.Blank _ -> encode(BLANK, entry.term(), Bytes.EMPTY);
            case VoterSet voters -> encode(VOTERS, entry.term(), names(voters));
        };
    }

    private static Bytes encode(byte kind, long term, Bytes content) {
        byte[] bytes = new byte[HEADER_BYTES + content.length()];
        ByteBuffer.wrap(bytes).put(kind).putLong(term);
        content.copyTo(bytes, HEADER_BYTES);
        return Bytes.wrap(bytes);
    }

    public static LogEntry decode(long index, Bytes bytes) {
        ByteBuffer header = bytes.asByteBuffer();
        byte kind = header.get();
        long term = header.getLong();
        Bytes content = bytes.slice(HEADER_BYTES, bytes.length() - HEADER_BYTES);
        return new LogEntry(
                index,
                term,
                switch (kind) {
                    case COMMAND -> new LogEntry.Command(content);
                    case BLANK -> new LogEntry.Blank();
                    case VOTERS -> voters(content);
                    default ->
                            throw new CorruptLogException(
                                    "entry %s is of the unknown kind %s".formatted(index, kind));
                });
    }

    /// The names of the voters, a line for each.
    public static Bytes names(VoterSet voters) {
        return Bytes.utf8(String.join("\n", voters.servers()));
    }

    public static VoterSet voters(Bytes names) {
        List<String> lines = names.toUtf8().lines().toList();
        return VoterSet.of(lines.toArray(String[]::new));
    }
}
