package proglog.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.Bytes;

/// A state machine that keeps the applied texts in a list. The result of applying a text is its
/// index. For many threads.
public final class ListMachine implements StateMachine<Integer> {

    private final List<String> applied = new CopyOnWriteArrayList<>();
    private final AtomicInteger restored = new AtomicInteger();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>(); // of snapshots

    @Override
    public Integer apply(long index, Bytes command) {
        applied.add(command.toUtf8());
        return applied.size() - 1;
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        switch (failures.poll()) {
            case null -> {}
            case IOException failure -> throw failure;
            case Exception failure -> throw new IllegalStateException(failure);
        }
        DataOutputStream data = new DataOutputStream(target);
        data.writeInt(applied.size());
        for (String text : applied) {
            data.writeUTF(text);
        }
        data.flush();
    }

    @Override
    public void restore(InputStream source) throws IOException {
        DataInputStream data = new DataInputStream(source);
        List<String> texts = new ArrayList<>();
        for (int left = data.readInt(); left > 0; left--) {
            texts.add(data.readUTF());
        }
        applied.clear();
        applied.addAll(texts);
        restored.incrementAndGet();
    }

    /// Makes the next snapshots fail.
    public void failSnapshots(Exception... how) {
        failures.addAll(List.of(how));
    }

    /// The applied texts.
    public List<String> applied() {
        return List.copyOf(applied);
    }

    /// The number of loaded snapshots.
    public int restored() {
        return restored.get();
    }
}
