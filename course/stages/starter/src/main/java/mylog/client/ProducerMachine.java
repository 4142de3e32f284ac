package mylog.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import proglog.Bytes;
import proglog.consensus.StateMachine;

/// A state machine that wraps another one. Not thread-safe.
///
/// It only delegates until stage retries. There you make it deduplicate appends, so that a retried
/// append reaches `inner` only once.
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
