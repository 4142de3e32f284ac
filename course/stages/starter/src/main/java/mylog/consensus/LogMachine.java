package mylog.consensus;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import proglog.Bytes;
import proglog.consensus.StateMachine;
import proglog.course.Log;

/// Appends the values of committed commands to the local log. One thread at a time calls it.
public final class LogMachine implements StateMachine<Long> {

    /// A machine for `log`, which nothing else appends to. After a restart it has records.
    public LogMachine(Log log) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// The command that appends `values`, in a format of your own. Its first byte is from 0 to 127.
    public static Bytes command(List<byte[]> values) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Appends the values of `command` to the log, and returns the offset of the first. If the log
    /// fails, throw an unchecked exception: it stops the node.
    ///
    /// After a restart, Raft applies commands again whose values the log has already.
    @Override
    public Long apply(long index, Bytes command) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Writes the records of the commands that were applied so far.
    @Override
    public void snapshot(OutputStream target) throws IOException {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Continues from a snapshot of any node. The log may have fewer records than it, or more.
    @Override
    public void restore(InputStream source) throws IOException {
        throw new UnsupportedOperationException("stage state-machine");
    }
}
