package proglog.named;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.consensus.BatchCommand;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.Engine;
import proglog.consensus.Measure;
import proglog.consensus.StateMachine;

/// An engine whose leader proposes a conditional batch only at the offset that it names. For many
/// threads.
///
/// Every command in Raft's log counts, so the leader must decide before it proposes. It knows where
/// its log ends when all records that it has proposed are applied and on its disk. Otherwise it
/// refuses, and [ReplicaService] finds out why. If a later leader has another log, Raft drops the
/// entry.
///
/// The offset is among the [Conditions], with the id of the request, by which a repetition finds
/// its records.
final class AppendCondition extends ForwardingEngine {

    private static final int BYTES = 2 * Long.BYTES;

    private final Engine engine;
    private volatile Optional<Consensus<?>> started = Optional.empty(); // set once, by start
    private long term; // of the last proposal; guarded by this, as those below
    private long unapplied; // records that were proposed in that term
    private long appliedIndex;

    AppendCondition(Engine engine) {
        super(engine);
        this.engine = engine;
    }

    /// The condition for the request `id`, which must get the offset `end`.
    static Bytes of(long end, long id) {
        return Bytes.wrap(ByteBuffer.allocate(BYTES).putLong(end).putLong(id).array());
    }

    /// That of `envelope`, if it has one.
    static Optional<Bytes> in(Bytes envelope) {
        return Conditions.in(envelope, BYTES);
    }

    /// The consensus of the engine below.
    Consensus<?> started() {
        return started.orElseThrow();
    }

    @Override
    public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
        Consensus<R> raft = engine.start(new Counting<>(machine));
        started = Optional.of(raft);
        return new ForwardingConsensus<>(raft) {
            @Override
            public CompletableFuture<R> propose(long in, Bytes command) {
                int records = machine.measure(command).records();
                if (records == 0) {
                    return raft.propose(in, command);
                }
                count(
                        in,
                        records,
                        in(BatchCommand.decode(command).valuesFrom(0).next()),
                        raft.commands().orElseThrow());
                CompletableFuture<R> result = raft.propose(in, command);
                var _ =
                        result.whenComplete((_, failure) -> {
                            Throwable cause =
                                    failure instanceof CompletionException
                                            ? failure.getCause()
                                            : failure;
                            if (cause instanceof LogUnavailableException) {
                                refused(in, records);
                            }
                        });
                return result;
            }
        };
    }

    // The caller proposes one batch at a time, and only once it has applied those of earlier terms.
    private synchronized void count(
            long in, int records, Optional<Bytes> condition, CommandLog log) {
        if (in != term) {
            term = in;
            unapplied = 0;
        }
        if (condition.isPresent()
                && (unapplied != 0
                        || log.nextIndex() <= appliedIndex
                        || log.nextOffset() != condition.get().asByteBuffer().getLong())) {
            throw Rejection.UNEXPECTED_END.exception();
        }
        unapplied += records;
    }

    private synchronized void refused(long in, int records) {
        unapplied -= in == term ? records : 0;
    }

    private synchronized void applied(long index, int records) {
        appliedIndex = index;
        unapplied -= records;
    }

    private final class Counting<R> implements StateMachine<R> {

        private final StateMachine<R> machine;

        Counting(StateMachine<R> machine) {
            this.machine = machine;
        }

        // First: to apply a command may answer its client, which then sends the next.
        @Override
        public R apply(long index, Bytes command) {
            applied(index, machine.measure(command).records());
            return machine.apply(index, command);
        }

        @Override
        public void snapshot(OutputStream target) throws IOException {
            machine.snapshot(target);
        }

        @Override
        public void restore(InputStream source) throws IOException {
            machine.restore(source);
        }

        @Override
        public Measure measure(Bytes command) {
            return machine.measure(command);
        }
    }
}
