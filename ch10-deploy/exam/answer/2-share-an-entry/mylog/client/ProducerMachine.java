package mylog.client;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import mylog.consensus.LogMachine;
import proglog.Bytes;
import proglog.ProducerSequence;
import proglog.consensus.StateMachine;

/// Passes each append on to another machine once. Not thread-safe.
public final class ProducerMachine implements StateMachine<Long> {

    /// The result of a batch in which some append was stored before. The others are stored now, but
    /// one number cannot tell where each of them is.
    static final long HAD_RETRY = -1;

    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;
    private static final byte BATCH = 1;

    /// One call of a client.
    record Append(ProducerSequence id, List<byte[]> values) {

        /// Its size in a batch.
        int bytes() {
            int ofValues = values.stream().mapToInt(value -> Integer.BYTES + value.length).sum();
            return 2 * Long.BYTES + Integer.BYTES + ofValues;
        }
    }

    private final StateMachine<Long> inner;
    private final Map<ProducerSequence, Long> offsets = new HashMap<>();

    public ProducerMachine(StateMachine<Long> inner) {
        this.inner = inner;
    }

    /// A zero, because Raft reserves first bytes above 127; the producer; the sequence; `inner`.
    static Bytes command(ProducerSequence id, Bytes inner) {
        var command = ByteBuffer.allocate(HEADER_BYTES + inner.length()).put((byte) 0);
        command.putLong(id.producer()).putLong(id.sequence()).put(inner.asByteBuffer());
        return Bytes.wrap(command.array());
    }

    /// A one; then for each append the producer, the sequence, the number of values, and the length
    /// and the bytes of each value. Its result is the first offset, or [#HAD_RETRY].
    static Bytes command(List<Append> batch) {
        var command =
                ByteBuffer.allocate(1 + batch.stream().mapToInt(Append::bytes).sum()).put(BATCH);
        for (Append append : batch) {
            command.putLong(append.id().producer()).putLong(append.id().sequence());
            command.putInt(append.values().size());
            append.values().forEach(value -> command.putInt(value.length).put(value));
        }
        return Bytes.wrap(command.array());
    }

    @Override
    public Long apply(long index, Bytes command) {
        return command.byteAt(0) == BATCH
                ? applyBatch(index, command.slice(1, command.length() - 1).asByteBuffer())
                : applyOne(index, command);
    }

    private long applyBatch(long index, ByteBuffer batch) {
        List<byte[]> values = new ArrayList<>();
        Map<ProducerSequence, Integer> places = new HashMap<>(); // of the new appends, in values
        boolean hadRetry = false;
        while (batch.hasRemaining()) {
            Append append = next(batch);
            if (offsets.containsKey(append.id()) || places.containsKey(append.id())) {
                hadRetry = true;
            } else {
                places.put(append.id(), values.size());
                values.addAll(append.values());
            }
        }
        if (values.isEmpty()) {
            return HAD_RETRY;
        }
        long first = inner.apply(index, LogMachine.command(values));
        places.forEach((id, place) -> offsets.put(id, first + place));
        return hadRetry ? HAD_RETRY : first;
    }

    private static Append next(ByteBuffer batch) {
        var id = new ProducerSequence(batch.getLong(), batch.getLong());
        List<byte[]> values = new ArrayList<>();
        for (int left = batch.getInt(); left > 0; left--) {
            values.add(new byte[batch.getInt()]);
            batch.get(values.getLast());
        }
        return new Append(id, values);
    }

    private long applyOne(long index, Bytes command) {
        ByteBuffer header = command.asByteBuffer();
        var id = new ProducerSequence(header.getLong(1), header.getLong(1 + Long.BYTES));
        Bytes rest = command.slice(HEADER_BYTES, command.length() - HEADER_BYTES);
        return id.isNone()
                ? inner.apply(index, rest)
                : offsets.computeIfAbsent(id, _ -> inner.apply(index, rest));
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        var out = new DataOutputStream(target);
        out.writeInt(offsets.size());
        for (var entry : offsets.entrySet()) {
            out.writeLong(entry.getKey().producer());
            out.writeLong(entry.getKey().sequence());
            out.writeLong(entry.getValue());
        }
        inner.snapshot(target);
    }

    @Override
    public void restore(InputStream source) throws IOException {
        var in = new DataInputStream(source); // unbuffered, so it leaves the rest for inner
        offsets.clear();
        for (int left = in.readInt(); left > 0; left--) {
            offsets.put(new ProducerSequence(in.readLong(), in.readLong()), in.readLong());
        }
        inner.restore(source);
    }
}
