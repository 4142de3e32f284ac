package proglog.consensus;

import java.io.InputStream;
import java.io.OutputStream;
import proglog.Bytes;

/// A state machine for tests that apply nothing.
public final class NoMachine implements StateMachine<String> {

    @Override
    public String apply(long index, Bytes command) {
        throw new AssertionError("applied " + command);
    }

    @Override
    public void snapshot(OutputStream target) {}

    @Override
    public void restore(InputStream source) {}
}
