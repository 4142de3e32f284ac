package proglog.bench.cluster;

import java.io.InputStream;
import java.io.OutputStream;
import proglog.Bytes;
import proglog.consensus.StateMachine;

/// Ignores all commands. For many threads.
final class NoOpStateMachine implements StateMachine<Boolean> {

    @Override
    public Boolean apply(long index, Bytes command) {
        return true;
    }

    @Override
    public void snapshot(OutputStream target) {}

    @Override
    public void restore(InputStream source) {}
}
