package proglog.consensus;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import proglog.Appender;
import proglog.Batch;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.ProducerForgottenException;

/// Proposes the batches of one producer without waiting for the responses, while this node leads.
/// For one thread that begins and one that awaits.
///
/// All batches in flight were proposed in one term, in order. So if one is not committed, none
/// after it is. Later batches are not proposed then: they are appended in another way when they are
/// awaited, on a `ReplicatedLog` by `AppendRouter`, which routes them to the leader, with retries.
/// Proposing starts again when no batch is in flight. If the retries of a batch fail, too, all
/// later batches fail.
public final class PipelinedAppender implements Appender {

    private final Consensus<?> consensus;
    private final LeaderAppender proposals;
    private final BiFunction<Batch, Deadline, Acknowledged> append;
    private final ReplicatedLogConfig config;

    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Entry> inFlight = new ArrayDeque<>(); // guarded by lock
    private long term; // of the batches in flight; guarded by lock
    private boolean hasFailed; // never reset; guarded by lock

    /// @param append appends a batch that was not proposed, or in vain
    public PipelinedAppender(
            Consensus<?> consensus,
            LeaderAppender proposals,
            BiFunction<Batch, Deadline, Acknowledged> append,
            ReplicatedLogConfig config) {
        this.consensus = consensus;
        this.proposals = proposals;
        this.append = append;
        this.config = config;
    }

    /// @param proposal the result of the proposal; empty if the batch was not proposed
    private record Entry(
            Batch batch, Deadline deadline, Optional<CompletableFuture<Acknowledged>> proposal) {

        boolean mayBeCommitted() {
            return proposal.filter(future -> !future.isCompletedExceptionally()).isPresent();
        }
    }

    @Override
    public Begun begin(Batch batch, Deadline deadline) {
        return begin(batch, Optional.empty(), deadline, false).orElseThrow();
    }

    // Raft keeps a command, and the leader writes the time into it, so a retry encodes a new one.
    @Override
    public Begun beginEncoded(Batch batch, byte[] encoded, Deadline deadline) {
        return begin(batch, Optional.of(encoded), deadline, false).orElseThrow();
    }

    // A proposal takes the state machine's lock. That is held during writes to the disk, unless the
    // records stay in the engine's log.
    @Override
    public Optional<Begun> tryBegin(Batch batch, Deadline deadline) {
        return consensus.commands().isPresent()
                ? begin(batch, Optional.empty(), deadline, true)
                : Optional.empty();
    }

    private Optional<Begun> begin(
            Batch batch, Optional<byte[]> command, Deadline deadline, boolean onlyIfProposed) {
        AppendLimits.requireFits(batch, config.maxValueBytes());
        lock.lock();
        try {
            Entry entry =
                    new Entry(
                            batch,
                            deadline,
                            deadline.hasPassed() ? Optional.empty() : propose(batch, command));
            if (onlyIfProposed && entry.proposal().isEmpty()) {
                return Optional.empty();
            }
            inFlight.add(entry);
            return Optional.of(begun(entry));
        } finally {
            lock.unlock();
        }
    }

    private Begun begun(Entry entry) {
        return new Begun() {

            @Override
            public OffsetRange await() {
                return PipelinedAppender.this.await(entry);
            }

            // To append a batch in another way blocks.
            @Override
            public void whenDone(Runnable action) {
                if (entry.proposal().isEmpty()) {
                    action.run();
                    return;
                }
                var _ =
                        entry.proposal()
                                .get()
                                .whenComplete((_, failure) -> {
                                    if (failure == null) {
                                        action.run();
                                    } else {
                                        Thread.startVirtualThread(action);
                                    }
                                });
            }
        };
    }

    private Optional<CompletableFuture<Acknowledged>> propose(
            Batch batch, Optional<byte[]> command) {
        if (hasFailed) {
            return Optional.empty();
        }
        if (inFlight.isEmpty()) {
            Leadership now = consensus.leadership();
            term = now.term();
            if (!now.isSelf()) {
                return Optional.empty();
            }
        }
        return inFlight.stream().allMatch(Entry::mayBeCommitted)
                ? Optional.of(proposals.submit(batch, command, term))
                : Optional.empty();
    }

    private OffsetRange await(Entry entry) {
        boolean isDone = false;
        try {
            Acknowledged done = result(entry);
            isDone = true;
            Acknowledgement.note(done);
            return done.offsets();
        } finally {
            remove(isDone);
        }
    }

    private void remove(boolean isDone) {
        lock.lock();
        try {
            inFlight.remove(); // the first: batches are awaited in order
            hasFailed |= !isDone;
        } finally {
            lock.unlock();
        }
    }

    private Acknowledged result(Entry entry) {
        Optional<OutcomeUnknownException> unknownBefore = Optional.empty();
        if (entry.proposal().isPresent()) {
            try {
                return entry.deadline().atMost(config.patience()).await(entry.proposal().get());
            } catch (LogUnavailableException nothingHappened) {
                // it is routed below
            } catch (OutcomeUnknownException unknown) {
                if (!mayRepeat(entry)) {
                    throw unknown;
                }
                unknownBefore = Optional.of(unknown);
            }
        }
        if (hasFailed()) {
            throw new LogUnavailableException("not appended: one before it failed");
        }
        try {
            AppendLimits.requireTime(entry.deadline());
            return append.apply(entry.batch(), entry.deadline());
        } catch (LogUnavailableException | ProducerForgottenException failure) {
            // "Nothing happened" is true only of the later attempts.
            throw unknownBefore.isPresent() ? unknownBefore.get() : failure;
        }
    }

    private boolean mayRepeat(Entry entry) {
        return !entry.batch().sequence().isNone()
                && !entry.deadline().hasPassed()
                && !Thread.currentThread().isInterrupted()
                && !hasFailed();
    }

    private boolean hasFailed() {
        lock.lock();
        try {
            return hasFailed;
        } finally {
            lock.unlock();
        }
    }
}
