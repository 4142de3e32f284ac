package proglog.consensus.course;

import java.nio.ByteBuffer;
import proglog.Bytes;
import proglog.raft.Snapshot;
import proglog.raft.wire.EntryBytes;

/// A snapshot as bytes. Its data are a note of all addresses, and the state of the state machine.
///
/// ```text
///   | index: 8 bytes | term: 8 | length: 4 | names of the voters | data |
///                                                                  data: | length: 4 | note | state |
/// ```
final class SnapshotData {

    private SnapshotData() {}

    static Bytes of(Bytes note, Bytes state) {
        return Bytes.wrap(
                ByteBuffer.allocate(Integer.BYTES + note.length() + state.length())
                        .putInt(note.length())
                        .put(note.asByteBuffer())
                        .put(state.asByteBuffer())
                        .array());
    }

    static Bytes note(Bytes data) {
        return data.slice(Integer.BYTES, data.asByteBuffer().getInt());
    }

    static Bytes state(Bytes data) {
        int begin = Integer.BYTES + note(data).length();
        return data.slice(begin, data.length() - begin);
    }

    static byte[] encode(Snapshot snapshot) {
        Bytes names = EntryBytes.names(snapshot.voters());
        return ByteBuffer.allocate(20 + names.length() + snapshot.data().length())
                .putLong(snapshot.lastIncludedIndex())
                .putLong(snapshot.lastIncludedTerm())
                .putInt(names.length())
                .put(names.asByteBuffer())
                .put(snapshot.data().asByteBuffer())
                .array();
    }

    static Snapshot decode(ByteBuffer from) {
        return new Snapshot(
                from.getLong(),
                from.getLong(),
                EntryBytes.voters(next(from, from.getInt())),
                next(from, from.remaining()));
    }

    private static Bytes next(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return Bytes.wrap(bytes);
    }
}
