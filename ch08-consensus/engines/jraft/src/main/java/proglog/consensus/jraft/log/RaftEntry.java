package proglog.consensus.jraft.log;

import proglog.Bytes;
import proglog.consensus.StoredEntry;

/// A stored entry. Immutable.
///
/// @param index its place in the log
/// @param header its header
/// @param value the header and the payload, as they are on the disk
public record RaftEntry(long index, EntryHeader header, Bytes value) {

    /// The first byte of a command of the engine's own is this or more.
    static final int ENGINES_OWN = 128;

    private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

    /// Decodes the entry at `index`.
    public static RaftEntry decode(long index, Bytes value) {
        return new RaftEntry(index, EntryHeader.decode(index, value), value);
    }

    /// The proposed command, or the data of the engine.
    public Bytes payload() {
        return value.slice(EntryHeader.BYTES, value.length() - EntryHeader.BYTES);
    }

    /// Whether `payload` is a command for the state machine, and not the engine's own.
    static boolean isCommand(EntryKind kind, Bytes payload) {
        return kind == EntryKind.DATA
                && !payload.isEmpty()
                && (payload.byteAt(0) & 0xFF) < ENGINES_OWN;
    }

    /// The entry for readers outside the engine.
    public StoredEntry stored() {
        Bytes payload = payload();
        return new StoredEntry(
                index,
                header.term(),
                header.firstOffset(),
                header.records(),
                header.timeNanos(),
                isCommand(header.kind(), payload) ? payload : NOTHING);
    }
}
