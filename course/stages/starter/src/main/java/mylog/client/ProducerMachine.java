package mylog.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import proglog.Bytes;
import proglog.consensus.StateMachine;

/// Stands between Raft and another machine. Not thread-safe.
///
/// As given, it passes everything on, and stages find-leader and follow-leader leave it so. In
/// stage retries it learns to pass each append on only once.
public final class ProducerMachine implements StateMachine<Long> {

    private final StateMachine<Long> inner;

    public ProducerMachine(StateMachine<Long> inner) {
        this.inner = inner;
    }

    @Override
    public Long apply(long index, Bytes command) {
        return inner.apply(index, command);
    }

    @Override
    public void snapshot(OutputStream target) throws IOException {
        inner.snapshot(target);
    }

    @Override
    public void restore(InputStream source) throws IOException {
        inner.restore(source);
    }
}
