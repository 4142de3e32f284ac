package proglog.named;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.OffsetRange;
import proglog.consensus.Measure;
import proglog.consensus.StateMachine;
import proglog.named.v1.CatalogueState;
import proglog.named.v1.Change;
import proglog.named.v1.CopyState;
import proglog.named.v1.LogState;
import proglog.named.v1.Reseed;

/// Which named logs exist, as far as this node has applied the default log. For many threads; one
/// applies.
///
/// Its commands begin with the byte 3. Once there was one, a snapshot begins with that byte, a
/// length and the catalogue. Both stop a node of an earlier version, which would lose the
/// catalogue.
final class Catalogue {

    private static final byte KIND = 3;

    private final Runnable onChange;
    private volatile CatalogueState state = CatalogueState.getDefaultInstance();

    /// @param onChange must not block
    Catalogue(Runnable onChange) {
        this.onChange = onChange;
    }

    CatalogueState state() {
        return state;
    }

    /// Whether a log was ever created.
    boolean isInUse() {
        return state.getPlacement() != 0;
    }

    Optional<LogState> find(String name) {
        return Optional.ofNullable(state.getLogsMap().get(name));
    }

    /// The present state of `log`; empty if it is deleted.
    Optional<LogState> current(LogState log) {
        return find(log.getName()).filter(now -> now.getId() == log.getId());
    }

    static Bytes command(Change change) {
        byte[] encoded = change.toByteArray();
        return Bytes.wrap(ByteBuffer.allocate(1 + encoded.length).put(KIND).put(encoded).array());
    }

    private static boolean isChange(Bytes command) {
        return !command.isEmpty() && command.byteAt(0) == KIND;
    }

    /// The catalogue after `change`, which is the entry at `index`.
    static CatalogueState after(CatalogueState before, Change change, long index) {
        CatalogueState.Builder after = before.toBuilder();
        if (change.hasReseed()) {
            before.getLogsMap()
                    .values()
                    .forEach(log -> reseed(after, log, change.getReseed(), index));
            return after.build();
        }
        LogState log = change.hasPut() ? change.getPut() : change.getDelete();
        long revision =
                before.getLogsOrDefault(log.getName(), LogState.getDefaultInstance()).getRevision();
        if (revision != log.getRevision()
                || (change.hasPlacement() && change.getPlacement() != before.getPlacement())) {
            return before;
        }
        if (change.hasPlacement()) {
            after.setPlacement(index).setOrigin(Copies.origin(log.getId()));
        }
        return change.hasPut()
                ? after.putLogs(log.getName(), log.toBuilder().setRevision(index).build()).build()
                : after.removeLogs(log.getName()).build();
    }

    private static void reseed(CatalogueState.Builder all, LogState log, Reseed seed, long index) {
        if (seed.getKeepsOnly() && !seed.getIdsList().contains(log.getId())) {
            all.removeLogs(log.getName());
        } else {
            all.putLogs(
                    log.getName(),
                    seeded(log, seed.getNode()).toBuilder().setRevision(index).build());
        }
    }

    /// `log` when it begins anew from its files on `node`.
    static LogState seeded(LogState log, String node) {
        return log.toBuilder()
                .setGeneration(log.getGeneration() + 1)
                .clearFounders()
                .clearCopies()
                .addCopies(
                        CopyState.newBuilder().setNode(node).setPhase(CopyState.Phase.PHASE_SEED))
                .build();
    }

    private void change(CatalogueState next) {
        state = next;
        onChange.run();
    }

    /// The default log's state machine with this catalogue, which is empty then.
    <R> StateMachine<R> beside(StateMachine<R> log) {
        state = CatalogueState.getDefaultInstance();
        return new StateMachine<>() {

            @Override
            @SuppressWarnings("unchecked") // the result of a log's command is a range
            public R apply(long index, Bytes command) {
                if (!isChange(command)) {
                    return log.apply(index, command);
                }
                change(after(state, decode(command), index));
                return (R) new OffsetRange(0, 0);
            }

            @Override
            public Measure measure(Bytes command) {
                return isChange(command) ? Measure.NOTHING : log.measure(command);
            }

            @Override
            public void snapshot(OutputStream target) throws IOException {
                if (isInUse()) {
                    DataOutputStream out = new DataOutputStream(target);
                    out.writeByte(KIND);
                    out.writeInt(state.getSerializedSize());
                    state.writeTo(out);
                    out.flush();
                }
                log.snapshot(target);
            }

            @Override
            public void restore(InputStream source) throws IOException {
                PushbackInputStream rest = new PushbackInputStream(source);
                DataInputStream in = new DataInputStream(rest);
                byte first = in.readByte();
                if (first == KIND) {
                    change(CatalogueState.parseFrom(in.readNBytes(in.readInt())));
                } else {
                    rest.unread(first);
                    change(CatalogueState.getDefaultInstance());
                }
                log.restore(rest);
            }
        };
    }

    private static Change decode(Bytes command) {
        try {
            Change change = Change.parseFrom(command.slice(1, command.length() - 1).asByteBuffer());
            if (change.getKindCase() == Change.KindCase.KIND_NOT_SET) {
                throw new CorruptLogException("a change of the catalogue is of a later version");
            }
            return change;
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptLogException("a change of the catalogue cannot be read", malformed);
        }
    }
}
