package proglog.consensus;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import proglog.Bytes;
import proglog.CorruptLogException;
import proglog.OffsetRange;

/// State that is replicated beside the records of a [ReplicatedLog], in the same Raft group, and
/// that decides which commands the leader proposes. The broker builds its partitions on it.
///
/// An extension has *kinds*: numbers that the log itself does not use. Each of its commands begins
/// with a kind, and so does each of its sections in a snapshot:
///
/// ```text
///   snapshot: | kind: 1 byte | length: 4 | section | further sections | the log's own state |
/// ```
///
/// One thread at a time applies, takes snapshots and restores, and must be deterministic as in a
/// [StateMachine]. Any thread calls the other methods.
public interface LogExtension {

    /// Whether `kind` is one of this extension.
    boolean owns(byte kind);

    /// Gets the engine's consensus, in which proposals bypass [#admit].
    void started(Consensus<?> engine);

    /// On the leader: passes `command` to `propose`, or returns the offsets that it got earlier, or
    /// rejects it. Batches come one at a time, in the order of the log, and only when all entries
    /// of earlier terms are applied. `propose` may wait for the thread that applies.
    CompletableFuture<OffsetRange> admit(
            long term, Bytes command, Function<Bytes, CompletableFuture<OffsetRange>> propose);

    /// Why [#admit] rejects all batches now, for [Consensus#obstacle].
    Optional<String> obstacle();

    /// Applies a command of its own, which is the entry at `index`.
    void apply(long index, Bytes command);

    /// Sees a batch that the log has applied.
    default void applied(long index, Bytes command, OffsetRange offsets) {}

    /// The values of a batch that [#admit] has [packed][BatchView#pack], from the one at `from` on:
    /// at least one, and as many as fit into a few megabytes.
    default List<Bytes> unpack(Bytes packed, int from) {
        throw new CorruptLogException("the batch has an encoding that this log does not support");
    }

    /// What readers see of the records that are `stored` in the engine's log. Its offsets may have
    /// gaps.
    default AppliedRecords records(AppliedRecords stored) {
        return stored;
    }

    /// The age from which a position or a producer with the limit `age` counts as idle, in a log
    /// whose last append is of the time `endMillis`. It must not block, and need not be
    /// deterministic, because only the leader's checks depend on it.
    default Duration ageLimit(Duration age, long endMillis) {
        return age;
    }

    /// The clock that dates the log's records, where the log is configured with `own`.
    default InstantSource clock(InstantSource own) {
        return own;
    }

    /// The sections of a snapshot, by kind. Empty ones are not stored.
    SortedMap<Byte, byte[]> snapshot() throws IOException;

    /// Replaces the state by the `sections` of a snapshot.
    void restore(Map<Byte, byte[]> sections) throws IOException;

    /// The state machine of `log` and this extension together.
    default StateMachine<OffsetRange> beside(StateMachine<OffsetRange> log) {
        return new ExtendedMachine(log, this);
    }

    /// `engine` with this extension, for [ReplicatedLog#join].
    default Engine around(Engine engine) {
        return new ExtendedEngine(engine, this);
    }
}
