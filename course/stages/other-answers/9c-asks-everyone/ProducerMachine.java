package mylog.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import proglog.Bytes;
import proglog.ProducerSequence;
import proglog.consensus.StateMachine;

/// Forgets in the order of arrival. Its bytes follow those of the inner machine, in a command as in
/// a snapshot. Not thread-safe.
public final class ProducerMachine implements StateMachine<Long> {

    private static final int NAME_BYTES = 2 * Long.BYTES;
    private static final int KEPT = 64 + 32; // older appends in flight may arrive later

    private final StateMachine<Long> inner;
    private final Map<Long, SequencedMap<Long, Long>> producers = new TreeMap<>();

    public ProducerMachine(StateMachine<Long> inner) {
        this.inner = inner;
    }

    static Bytes command(ProducerSequence id, Bytes inner) {
        var command = ByteBuffer.allocate(inner.length() + NAME_BYTES).put(inner.toByteArray());
        return Bytes.wrap(command.putLong(id.producer()).putLong(id.sequence()).array());
    }

    @Override
    public Long apply(long index, Bytes command) {
        Bytes rest = command.slice(0, command.length() - NAME_BYTES);
        var name = ByteBuffer.wrap(command.slice(rest.length(), NAME_BYTES).toByteArray());
        long producer = name.getLong();
        if (producer == 0) {
            return inner.apply(index, rest);
        }
        SequencedMap<Long, Long> offsets = offsetsOf(producer);
        Long offset = offsets.computeIfAbsent(name.getLong(), _ -> inner.apply(index, rest));
        if (offsets.size() > KEPT) {
            offsets.pollFirstEntry();
        }
        return offset;
    }

    private SequencedMap<Long, Long> offsetsOf(long producer) {
        return producers.computeIfAbsent(producer, _ -> new LinkedHashMap<>());
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        var state = new ByteArrayOutputStream();
        inner.snapshot(state);
        var out = new DataOutputStream(target);
        out.writeInt(state.size());
        state.writeTo(out);
        for (var producer : producers.entrySet()) {
            for (var append : producer.getValue().entrySet()) {
                out.writeLong(producer.getKey());
                out.writeLong(append.getKey());
                out.writeLong(append.getValue());
            }
        }
        out.writeLong(0); // no producer has this id
        out.flush();
    }

    @Override
    public void restore(InputStream source) throws IOException {
        var in = new DataInputStream(source);
        byte[] state = new byte[in.readInt()];
        in.readFully(state);
        inner.restore(new ByteArrayInputStream(state));
        producers.clear();
        for (long producer = in.readLong(); producer != 0; producer = in.readLong()) {
            offsetsOf(producer).put(in.readLong(), in.readLong());
        }
    }
}
