package mylog.consensus;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OutcomeUnknownException;
import proglog.consensus.Consensus;
import proglog.course.Log;

/// Waits for Raft with a time limit of its own.
public class ReplicatedLog implements Log {

    private final Consensus<Long> raft;
    private final Log local;

    public ReplicatedLog(Consensus<Long> raft, Log local) {
        this.raft = raft;
        this.local = local;
    }

    @Override
    public long append(List<byte[]> values) throws IOException {
        return propose(LogMachine.command(values));
    }

    public long propose(Bytes command) throws IOException {
        try {
            return raft.propose(raft.leadership().term(), command).get(1, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw e.getCause() instanceof LogUnavailableException refusal
                    ? refusal
                    : new OutcomeUnknownException("no answer from Raft", e);
        }
    }

    @Override
    public Optional<byte[]> read(long offset) throws IOException {
        return local.read(offset);
    }

    @Override
    public long end() {
        return local.end();
    }

    @Override
    public boolean await(long offset, Duration timeout) throws InterruptedException {
        return local.await(offset, timeout);
    }

    @Override
    public void close() throws IOException {
        try (local) {
            raft.close();
        }
    }
}
