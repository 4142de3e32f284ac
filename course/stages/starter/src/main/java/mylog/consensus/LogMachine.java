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

    /// A state machine that is the only writer of `log`. After a restart, `log` is not empty.
    public LogMachine(Log log) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Encodes `values` as a command, in a format of your own whose first byte is from 0 to 127.
    public static Bytes command(List<byte[]> values) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Appends the values of `command` to the log, and returns the offset of the first. If the log
    /// fails, throw an unchecked exception: it stops the node.
    ///
    /// After a restart, Raft replays commands whose values are already in the log.
    @Override
    public Long apply(long index, Bytes command) {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Writes the records of the commands that were applied so far.
    @Override
    public void snapshot(OutputStream target) throws IOException {
        throw new UnsupportedOperationException("stage state-machine");
    }

    /// Restores a snapshot that any node may have written. The log may have fewer records than the
    /// snapshot, or more.
    @Override
    public void restore(InputStream source) throws IOException {
        throw new UnsupportedOperationException("stage state-machine");
    }
}
