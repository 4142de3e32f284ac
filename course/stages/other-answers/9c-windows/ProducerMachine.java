package mylog.client;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import proglog.Bytes;
import proglog.ProducerSequence;
import proglog.consensus.StateMachine;

/// Passes each append on to another machine once, if it is among its producer's last 64. Not
/// thread-safe.
public final class ProducerMachine implements StateMachine<Long> {

    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;

    private final StateMachine<Long> inner;
    private final Map<Long, SequencedMap<Long, Long>> windows = new HashMap<>();

    public ProducerMachine(StateMachine<Long> inner) {
        this.inner = inner;
    }

    /// A zero, because Raft reserves first bytes above 127; the producer; the sequence; `inner`.
    static Bytes command(ProducerSequence id, Bytes inner) {
        var command = ByteBuffer.allocate(HEADER_BYTES + inner.length()).put((byte) 0);
        command.putLong(id.producer()).putLong(id.sequence()).put(inner.asByteBuffer());
        return Bytes.wrap(command.array());
    }

    @Override
    public Long apply(long index, Bytes command) {
        ByteBuffer header = command.asByteBuffer();
        var id = new ProducerSequence(header.getLong(1), header.getLong(1 + Long.BYTES));
        Bytes rest = command.slice(HEADER_BYTES, command.length() - HEADER_BYTES);
        if (id.isNone()) {
            return inner.apply(index, rest);
        }
        var window = windows.computeIfAbsent(id.producer(), _ -> new LinkedHashMap<>());
        long offset = window.computeIfAbsent(id.sequence(), _ -> inner.apply(index, rest));
        if (window.size() > 64) {
            window.pollFirstEntry();
        }
        return offset;
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        var out = new DataOutputStream(target);
        for (var window : windows.entrySet()) {
            for (var append : window.getValue().entrySet()) {
                out.writeLong(window.getKey());
                out.writeLong(append.getKey());
                out.writeLong(append.getValue());
            }
        }
        out.writeLong(0); // no producer has this id
        inner.snapshot(target);
    }

    @Override
    public void restore(InputStream source) throws IOException {
        var in = new DataInputStream(source);
        windows.clear();
        for (long producer = in.readLong(); producer != 0; producer = in.readLong()) {
            windows.computeIfAbsent(producer, _ -> new LinkedHashMap<>())
                    .put(in.readLong(), in.readLong());
        }
        inner.restore(source);
    }
}
