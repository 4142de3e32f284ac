package proglog.named;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import proglog.Bytes;
import proglog.OffsetRange;
import proglog.consensus.BatchCommand;
import proglog.consensus.CommandLog;
import proglog.consensus.Consensus;
import proglog.consensus.Engine;
import proglog.consensus.StateMachine;
import proglog.named.v1.LogState;

/// What every copy of a log knows beside its records: the [Sequences] of Kafka's producers, and a
/// [TimeIndex]. Both follow from the batches, so it has no commands. For many threads.
///
/// ```text
///   snapshot: | the latest producers | time index | all producers, with their times |
/// ```
///
/// Earlier versions neither write nor read the last part.
final class ReplicaState extends Rider {

    private static final int KIND = 4;

    // Kafka's port cuts a huge batch into parts, of which all but the last weigh more than this.
    private static final long PART_WEIGHT = 6 << 20;
    private static final long RECORD_WEIGHT = 64;

    private final Sequences sequences;
    private final History history;
    private final TimeIndex times = new TimeIndex(this::firstIndex);
    private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();
    private volatile Optional<CommandLog> entries = Optional.empty(); // set once it is started

    ReplicaState(LogState log) {
        super(KIND);
        this.sequences = new Sequences(log);
        this.history = History.of(log);
    }

    /// `engine`, which then keeps this state, and whose leader checks the [Stamp] of each batch.
    Engine around(Engine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public <R> Consensus<R> start(StateMachine<R> machine) throws IOException {
                Consensus<R> raft = engine.start(beside(machine));
                entries = raft.commands();
                return new ForwardingConsensus<>(raft) {
                    @Override
                    @SuppressWarnings("unchecked") // the result of a log's command is a range
                    public CompletableFuture<R> propose(long term, Bytes command) {
                        int records = machine.measure(command).records();
                        if (records == 0) {
                            return raft.propose(term, command);
                        }
                        BatchCommand batch = BatchCommand.decode(command);
                        Optional<Stamp> stamp = stamp(batch);
                        if (stamp.isEmpty() || stamp.get().producer() < 0) {
                            return raft.propose(term, command);
                        }
                        Consensus<OffsetRange> log = (Consensus<OffsetRange>) raft;
                        return (CompletableFuture<R>)
                                sequences.propose(
                                        term,
                                        stamp.get(),
                                        records,
                                        TimeUnit.NANOSECONDS.toMillis(batch.timeNanos()),
                                        () -> log.propose(term, command));
                    }
                };
            }
        };
    }

    private static Optional<Stamp> stamp(BatchCommand batch) {
        return Stamp.in(batch.valuesFrom(0).next());
    }

    private long firstIndex() {
        return entries.map(CommandLog::firstIndex).orElse(0L);
    }

    @Override
    void applied(long index, Bytes command, OffsetRange offsets) {
        BatchCommand batch = BatchCommand.decode(command);
        Optional<Stamp> stamp = stamp(batch);
        long appended = TimeUnit.NANOSECONDS.toMillis(batch.timeNanos());
        sequences.expire(appended);
        if (stamp.isPresent() && stamp.get().producer() >= 0) {
            long weight = command.length() + RECORD_WEIGHT * offsets.size();
            sequences.applied(stamp.get(), offsets, appended, weight >= PART_WEIGHT);
        }
        times.add(index, offsets, command.length(), stamp.map(Stamp::latest).orElse(appended));
        wake();
    }

    Sequences sequences() {
        return sequences;
    }

    History history() {
        return history;
    }

    TimeIndex times() {
        return times;
    }

    /// Those that [#wake] runs.
    Set<Runnable> watchers() {
        return watchers;
    }

    void wake() {
        watchers.forEach(Runnable::run);
    }

    @Override
    byte[] snapshot() throws IOException {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(state);
        sequences.writeLatestTo(out);
        times.writeTo(out);
        sequences.writeTo(out);
        return state.toByteArray();
    }

    @Override
    void restore(byte[] state) throws IOException {
        if (state.length > 0) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(state));
            sequences.readLatestFrom(in);
            times.readFrom(in);
            if (in.available() > 0) {
                sequences.readFrom(in);
            }
        }
    }
}
