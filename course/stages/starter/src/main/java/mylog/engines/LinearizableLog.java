package mylog.engines;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import mylog.consensus.ReplicatedLog;
import proglog.consensus.Consensus;
import proglog.course.Log;

/// A read sees every append that any node acknowledged before the read began (stage atomix-raft).
/// Thread-safe.
public final class LinearizableLog extends ReplicatedLog {

    /// @param timeout how long a read waits for the other nodes
    public LinearizableLog(Consensus<Long> raft, Log local, Duration timeout) {
        super(raft, local);
        throw new UnsupportedOperationException("stage atomix-raft");
    }

    /// Throws a [proglog.LogUnavailableException] if this node cannot confirm where the log ends.
    @Override
    public long end() {
        throw new UnsupportedOperationException("stage atomix-raft");
    }

    /// Throws a [proglog.LogUnavailableException] if this node cannot confirm whether the record
    /// exists.
    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        throw new UnsupportedOperationException("stage atomix-raft");
    }
}
