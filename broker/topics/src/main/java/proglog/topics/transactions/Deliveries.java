package proglog.topics.transactions;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.background.BackgroundFailures;
import proglog.loadbalance.FanOut;
import proglog.topics.v1.EndRequest;
import proglog.topics.v1.Marker;
import proglog.topics.v1.TransactionState;

/// Brings the markers of prepared transactions to their partitions, many partitions at a time.
/// Nothing here is stored: a new coordinator delivers again, and a partition ignores a marker that
/// it has. Thread-safe.
public final class Deliveries {

    private static final int WIDTH = 64;
    private static final FanOut MARKERS = FanOut.CALLS.atMost(WIDTH);
    private static final Duration FIRST_TURN = Duration.ofMillis(500);
    private static final Duration ATTEMPTS = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(25);

    private final BiConsumer<EndRequest, Deadline> partitions;
    private final Map<Marker, CompletableFuture<Void>> begun = new ConcurrentHashMap<>();

    /// @param partitions returns once the partition has the marker, or is deleted
    public Deliveries(BiConsumer<EndRequest, Deadline> partitions) {
        this.partitions = partitions;
    }

    /// The delivery for the prepared `state`. It begins now if there is none, or if it has failed.
    CompletableFuture<Void> of(TransactionState state) {
        return begun.compute(
                Transaction.marker(state),
                (marker, earlier) ->
                        earlier == null || earlier.isCompletedExceptionally()
                                ? begin(state, marker)
                                : earlier);
    }

    private CompletableFuture<Void> begin(TransactionState state, Marker marker) {
        List<EndRequest> requests =
                state.getPartitionsMap().entrySet().stream()
                        .map(partition ->
                                EndRequest.newBuilder()
                                        .setPartitionId(partition.getKey())
                                        .setPartition(partition.getValue())
                                        .setMarker(marker)
                                        .build())
                        .toList();
        return CompletableFuture.runAsync(
                () -> deliverAll(requests), Thread.ofVirtual().name("log-marker")::start);
    }

    // A partition that is down must not keep the marker from the later ones, so if any has to
    // wait for its turn, each gets a short one first.
    private void deliverAll(List<EndRequest> requests) {
        Set<EndRequest> left = new LinkedHashSet<>(requests);
        if (requests.size() > WIDTH) {
            MARKERS.forEach(
                    requests,
                    one -> Optional.of(one).filter(_ -> deliver(one, FIRST_TURN).isEmpty()),
                    delivered -> delivered.ifPresent(left::remove));
        }
        for (Optional<RuntimeException> failure :
                MARKERS.map(List.copyOf(left), one -> deliver(one, ATTEMPTS))) {
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    private Optional<RuntimeException> deliver(EndRequest request, Duration turn) {
        Deadline deadline = Deadline.after(turn);
        while (true) {
            try {
                partitions.accept(request, deadline);
                return Optional.empty();
            } catch (RuntimeException failure) {
                BackgroundFailures.report("log-marker", failure);
                if (!(failure instanceof CommitLogException) || !deadline.pause(PAUSE)) {
                    return Optional.of(failure);
                }
            }
        }
    }

    /// `state`, which is complete if all its markers have been delivered.
    TransactionState settled(TransactionState state) {
        CompletableFuture<Void> delivery =
                Transaction.isPrepared(state) ? begun.get(Transaction.marker(state)) : null;
        return delivery != null && delivery.isDone() && !delivery.isCompletedExceptionally()
                ? Transaction.completed(state)
                : state;
    }

    /// Evicts the finished deliveries of all transactions but the `unfinished` ones.
    void retain(Collection<TransactionState> unfinished) {
        Set<Marker> finished =
                begun.entrySet().stream()
                        .filter(one -> one.getValue().isDone())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
        unfinished.forEach(state -> finished.remove(Transaction.marker(state)));
        finished.forEach(begun::remove);
    }
}
