package mylog.client;

import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import mylog.client.ProducerMachine.Append;
import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import proglog.OutcomeUnknownException;

/// Group commit for Raft: while one command is replicated, the appends that arrive wait, and then
/// become one command. A lone append waits for nothing. Thread-safe.
final class Batcher {

    private static final int BATCH_BYTES = 256 * 1024;

    private record Waiting(Append append, Context trace, CompletableFuture<Long> offset) {}

    private final ReplicatedLog log;
    private final Queue<Waiting> waiting = new ArrayDeque<>(); // guarded by this
    private boolean isProposing; // guarded by this

    Batcher(ReplicatedLog log) {
        this.log = log;
    }

    /// Returns the offset of the first value, or fails as [ReplicatedLog#propose] does.
    long append(Append append) throws IOException {
        if (append.id().isNone()) {
            return alone(append); // it could not ask for its offset again
        }
        long offset = inBatch(append);
        if (offset != ProducerMachine.HAD_RETRY) {
            return offset;
        }
        try {
            return alone(append); // it is stored, so the machine only returns its offset
        } catch (RuntimeException failure) {
            throw new OutcomeUnknownException(
                    "the append is stored, at an unknown offset", failure);
        }
    }

    private long alone(Append append) throws IOException {
        return log.propose(
                ProducerMachine.command(append.id(), LogMachine.command(append.values())));
    }

    private long inBatch(Append append) throws IOException {
        Waiting mine = new Waiting(append, Context.current(), new CompletableFuture<>());
        synchronized (this) {
            waiting.add(mine);
            if (!isProposing) {
                isProposing = true;
                Thread.ofVirtual().name("batcher").start(this::proposeAll);
            }
        }
        try {
            return mine.offset().join(); // Raft ends every proposal in a limited time
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException own ? own : failure;
        }
    }

    private void proposeAll() {
        for (List<Waiting> batch = take(); !batch.isEmpty(); batch = take()) {
            // For the full road: an entry belongs to the trace of its first append.
            try (Scope _ = batch.getFirst().trace().makeCurrent()) {
                long next =
                        log.propose(
                                ProducerMachine.command(
                                        batch.stream().map(Waiting::append).toList()));
                for (Waiting one : batch) {
                    one.offset().complete(next);
                    next += next == ProducerMachine.HAD_RETRY ? 0 : one.append().values().size();
                }
            } catch (IOException | RuntimeException failure) {
                batch.forEach(one -> one.offset().completeExceptionally(failure));
            }
        }
    }

    private synchronized List<Waiting> take() {
        List<Waiting> batch = new ArrayList<>();
        for (int bytes = 0; bytes < BATCH_BYTES && !waiting.isEmpty(); ) {
            batch.add(waiting.remove());
            bytes += batch.getLast().append().bytes();
        }
        isProposing = !batch.isEmpty();
        return batch;
    }
}
