package proglog.named;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.Measure;
import proglog.consensus.StateMachine;

/// State that is replicated beside the records of a log, in the same Raft group. One thread at a
/// time calls it.
///
/// Its commands begin with its byte `kind`; the log has 1 and 2. Unless the state is empty, a
/// snapshot begins with that byte, a length and the state.
abstract class Rider {

    private final byte kind;

    Rider(int kind) {
        this.kind = (byte) kind;
    }

    /// Applies a command of its own, which is the entry at `index`.
    void apply(long index, ByteBuffer command) {}

    /// Sees a batch that the log has applied.
    void applied(long index, Bytes batch, OffsetRange offsets) {}

    abstract byte[] snapshot() throws IOException;

    abstract void restore(byte[] state) throws IOException;

    /// The command that brings `content` to [#apply].
    static Bytes command(int kind, byte[] content) {
        return Bytes.wrap(
                ByteBuffer.allocate(1 + content.length).put((byte) kind).put(content).array());
    }

    private boolean isOwn(Bytes command) {
        return !command.isEmpty() && command.byteAt(0) == kind;
    }

    /// The state machine of a log with this state.
    <R> StateMachine<R> beside(StateMachine<R> log) {
        return new StateMachine<>() {
            @Override
            @SuppressWarnings("unchecked") // the result of a log's command is a range
            public R apply(long index, Bytes command) {
                if (isOwn(command)) {
                    Rider.this.apply(index, command.slice(1, command.length() - 1).asByteBuffer());
                    return (R) new OffsetRange(0, 0);
                }
                R result = log.apply(index, command);
                if (result instanceof OffsetRange offsets && !offsets.isEmpty()) {
                    applied(index, command, offsets);
                }
                return result;
            }

            @Override
            public Measure measure(Bytes command) {
                return isOwn(command) ? Measure.NOTHING : log.measure(command);
            }

            @Override
            public void snapshot(OutputStream target) throws IOException {
                byte[] state = Rider.this.snapshot();
                if (state.length > 0) {
                    DataOutputStream out = new DataOutputStream(target);
                    out.writeByte(kind);
                    out.writeInt(state.length);
                    out.write(state);
                    out.flush();
                }
                log.snapshot(target);
            }

            @Override
            public void restore(InputStream source) throws IOException {
                PushbackInputStream rest = new PushbackInputStream(source);
                DataInputStream in = new DataInputStream(rest);
                byte first = in.readByte();
                if (first == kind) {
                    Rider.this.restore(in.readNBytes(in.readInt()));
                } else {
                    rest.unread(first);
                    Rider.this.restore(new byte[0]);
                }
                log.restore(rest);
            }
        };
    }
}
