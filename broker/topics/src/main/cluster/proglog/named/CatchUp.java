package proglog.named;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/// Tells whether an open replica keeps up with its leader. Thread-safe; the reconciler's thread
/// calls [#look].
///
/// A replica gets in sync by a Raft barrier that takes at most [#JOIN]: it has then applied all
/// that was committed. It stays in sync while it reaches each end that the leader reports within
/// [#MAX_LAG], which costs no further messages. The gap between the two limits prevents flapping.
final class CatchUp {

    static final Duration JOIN = Duration.ofSeconds(5);
    static final Duration MAX_LAG = Duration.ofSeconds(10);

    private final Supplier<CompletableFuture<Void>> barriers;
    private final LongSupplier end;
    private final LongSupplier clock;
    private CompletableFuture<?> barrier = CompletableFuture.completedFuture(null); // by look
    private long target; // the offset to reach next; by look
    private volatile Optional<Long> lagSince = Optional.empty(); // empty until it has caught up

    private volatile Optional<LongUnaryOperator> resting = Optional.empty(); // by look and rest

    /// The end of the leader's log at `nanos` or later.
    record Mark(long offset, long nanos) {}

    /// @param end the offset after the replica's last record
    CatchUp(Supplier<CompletableFuture<Void>> barriers, LongSupplier end, LongSupplier clock) {
        this.barriers = barriers;
        this.end = end;
        this.clock = clock;
    }

    /// Whether the replica has been in sync since it was opened.
    boolean hasCaughtUp() {
        return lagSince.isPresent();
    }

    boolean isInSync() {
        return lagSince()
                .filter(since -> clock.getAsLong() - since <= MAX_LAG.toNanos())
                .isPresent();
    }

    /// Keeps the replica in sync without calls of [#look], while the leader's node reports no
    /// change. `unchanged` returns until when that is known, or else its argument.
    void rest(LongUnaryOperator unchanged) {
        resting = Optional.of(unchanged);
    }

    private Optional<Long> lagSince() {
        Optional<LongUnaryOperator> unchanged = resting; // first: look writes it last
        return lagSince.map(since -> {
            long known = unchanged.map(until -> until.applyAsLong(since)).orElse(since);
            return known - since > 0 ? known : since;
        });
    }

    /// @param mayAsk whether the replica votes and knows a leader
    /// @param leader the latest report of the leader
    void look(BooleanSupplier mayAsk, Optional<Mark> leader) {
        if (resting.isPresent()) {
            lagSince = lagSince();
            resting = Optional.empty();
        }
        if (isInSync()) {
            leader.ifPresent(this::follow);
        } else if (barrier.isDone() && mayAsk.getAsBoolean()) {
            long began = clock.getAsLong();
            barrier = barriers.get().thenRun(() -> passed(began));
        }
    }

    private void passed(long began) {
        if (clock.getAsLong() - began <= JOIN.toNanos()) {
            lagSince = Optional.of(began);
        }
    }

    // A new leader may have a shorter log than the one that has set the target.
    private void follow(Mark leader) {
        if (end.getAsLong() >= Math.min(target, leader.offset())) {
            target = leader.offset();
            lagSince = lagSince.map(since -> leader.nanos() - since > 0 ? leader.nanos() : since);
        }
    }
}
