package mylog.consensus;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import proglog.Bytes;
import proglog.consensus.Consensus;
import proglog.course.Log;

/// Appends through Raft, and reads the local log. Thread-safe. Chapter 9 extends it.
public class ReplicatedLog implements Log {

    /// @param raft applies committed commands to a [LogMachine] of `local`
    public ReplicatedLog(Consensus<Long> raft, Log local) {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    /// Proposes one command for all `values`.
    @Override
    public long append(List<byte[]> values) throws IOException {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    /// Proposes `command` in the current term, waits until this node has applied it, and returns
    /// the result. Throws Raft's [proglog.LogUnavailableException] if the command had no effect,
    /// and a [proglog.OutcomeUnknownException] if the command may still be committed.
    public long propose(Bytes command) throws IOException {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    @Override
    public long end() {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        throw new UnsupportedOperationException("stage replicated-log");
    }

    /// Closes Raft, and then the local log.
    @Override
    public void close() throws IOException {
        throw new UnsupportedOperationException("stage replicated-log");
    }
}
