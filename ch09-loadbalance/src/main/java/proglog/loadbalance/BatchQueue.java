package proglog.loadbalance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import proglog.CorruptLogException;
import proglog.LogUnavailableException;
import proglog.ProducerSequence;
import proglog.Producers;
import proglog.grpc.NotPermittedException;

/// The batches of a producer that have no result yet, in the order of their sends. Decides which
/// batch is sent next, and what a response or the end of a stream means for each of them. Has no
/// thread, no socket and no clock. Not thread-safe.
///
/// ```
///   stored, rejected           in flight: sent on          waiting: to be sent,
///   or expired         ◀───    the open stream     ◀───    or to be sent again    ◀─── add
///                                        └───────────────────────▶ │
///                                           the stream has ended
/// ```
///
/// Retried batches keep their places, so the log preserves the order of the sends.
final class BatchQueue {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);

    private final ProducerConfig config;
    private final LongSupplier producerIds;
    private final ArrayDeque<ProducerBatch> inFlight = new ArrayDeque<>();
    private final ArrayDeque<ProducerBatch> waiting = new ArrayDeque<>();
    private long producerId;
    private long lastSequence; // of this producer id
    private long lastNumber;
    private int failures; // streams in a row that ended without a response
    private int timeouts; // how many of them were abandoned because no response came
    private boolean isCautious; // one batch at a time, to find out which one is rejected
    private boolean hasAnswered; // the open stream, at least once

    /// @param producerIds generates the ids that identify this producer to the cluster
    BatchQueue(ProducerConfig config, LongSupplier producerIds) {
        this.config = config;
        this.producerIds = producerIds;
        this.producerId = producerIds.getAsLong();
    }

    /// Puts `send` into the last batch, or into a new one.
    void add(PendingSend<?> send, long now) {
        ProducerBatch last = waiting.peekLast();
        if (last == null || !last.hasRoom(send, config.batchBytes())) {
            last = new ProducerBatch(++lastNumber, nextSequence(), now, config.deliveryTimeout());
            waiting.addLast(last);
        }
        last.add(send);
    }

    private ProducerSequence nextSequence() {
        return new ProducerSequence(producerId, ++lastSequence);
    }

    long lastNumber() {
        return lastNumber;
    }

    /// Whether a batch should be sent now.
    boolean hasNext() {
        ProducerBatch first = waiting.peekFirst();
        if (first == null || inFlight.size() >= (isCautious ? 1 : config.batchesUnderWay())) {
            return false;
        }
        // While two batches are in flight, a partial batch waits for more values.
        return waiting.size() > 1 || first.isFull(config.batchBytes()) || inFlight.size() < 2;
    }

    /// Takes the batch to send now; it is in flight from here on.
    ProducerBatch next() {
        ProducerBatch next = waiting.removeFirst();
        inFlight.addLast(next);
        return next;
    }

    /// Removes the oldest batch in flight, which the log has acknowledged.
    ProducerBatch answered() {
        failures = 0;
        timeouts = 0;
        isCautious = false;
        hasAnswered = true;
        // A sequence above BATCHES tells a cluster that evicted this producer that it is not new.
        lastSequence = Math.max(lastSequence, Producers.BATCHES);
        return inFlight.removeFirst();
    }

    /// Requeues the batches in flight after the stream has ended with `failure`. Returns the batch
    /// that was rejected, if it is certain which one that is.
    ///
    /// With several batches in flight, the failure does not say which one was rejected. Then the
    /// batches are sent one at a time, until the rejection recurs.
    Optional<ProducerBatch> ended(RuntimeException failure) {
        boolean isRefused =
                failure instanceof NotPermittedException
                        || failure instanceof IllegalArgumentException
                        || failure instanceof CorruptLogException;
        if (!isRefused) {
            takeBack(!(failure instanceof LogUnavailableException));
            return Optional.empty();
        }
        // A client without permission is rejected before it has sent a batch.
        boolean isCertain =
                inFlight.size() == 1
                        || (inFlight.isEmpty() && failure instanceof NotPermittedException);
        isCautious = !isCertain;
        if (hasAnswered && failure instanceof NotPermittedException) {
            inFlight.forEach(ProducerBatch::markOutcomeUnknown); // revoked while they were sent
        }
        requeue();
        return isCertain ? Optional.ofNullable(waiting.pollFirst()) : Optional.empty();
    }

    /// Handles a stream that ended because the cluster has evicted this producer. That stream
    /// stored none of the batches in flight. Returns the batches that an earlier stream may have
    /// stored, whose outcome is now unknown. The other batches are requeued with a new producer id.
    List<ProducerBatch> forgotten() {
        takeBack(false);
        List<ProducerBatch> unknown =
                waiting.stream().filter(ProducerBatch::isOutcomeUnknown).toList();
        waiting.removeAll(unknown);
        producerId = producerIds.getAsLong();
        lastSequence = 0;
        waiting.forEach(batch -> batch.renumber(nextSequence()));
        return unknown;
    }

    /// Requeues the batches in flight after the stream was abandoned for lack of a response.
    void timedOut() {
        timeouts++;
        takeBack(true);
    }

    private void takeBack(boolean mayBeStored) {
        failures++;
        if (mayBeStored) {
            inFlight.forEach(ProducerBatch::markOutcomeUnknown);
        }
        requeue();
    }

    private void requeue() {
        hasAnswered = false;
        while (!inFlight.isEmpty()) {
            waiting.addFirst(inFlight.removeLast());
        }
    }

    /// Tells every batch that the process has paused.
    void paused() {
        inFlight.forEach(ProducerBatch::paused);
        waiting.forEach(ProducerBatch::paused);
    }

    /// Removes the waiting batches that have expired.
    List<ProducerBatch> expire(long now) {
        List<ProducerBatch> expired = new ArrayList<>();
        while (!waiting.isEmpty() && waiting.getFirst().isExpired(now)) {
            expired.add(waiting.removeFirst());
        }
        return expired;
    }

    /// Removes the waiting batch whose only send has this `result`, if there is one.
    List<ProducerBatch> withdraw(CompletableFuture<?> result) {
        List<ProducerBatch> found =
                waiting.stream().filter(batch -> batch.hasOnly(result)).toList();
        waiting.removeAll(found);
        return found;
    }

    /// Removes all batches. The log may still store those in flight.
    List<ProducerBatch> giveUp() {
        return removeAll(true);
    }

    /// Removes all batches. `mayBeStored` is false if the stream was rejected as a whole.
    List<ProducerBatch> removeAll(boolean mayBeStored) {
        takeBack(mayBeStored);
        List<ProducerBatch> all = new ArrayList<>(waiting);
        waiting.clear();
        return all;
    }

    boolean isEmpty() {
        return inFlight.isEmpty() && waiting.isEmpty();
    }

    boolean hasInFlight() {
        return !inFlight.isEmpty();
    }

    /// The time left to deliver the oldest batch. The queue must not be empty.
    long remainingNanos(long now) {
        return (inFlight.isEmpty() ? waiting : inFlight).getFirst().remainingNanos(now);
    }

    /// The backoff before the next stream.
    long pauseNanos() {
        return failures == 0 ? 0 : Backoff.doubled(FIRST_PAUSE, failures - 1).toNanos();
    }

    /// How long to wait for a response: longer after each timeout, because the network may be slow.
    long answerTimeoutNanos() {
        return Backoff.doubled(config.answerTimeout(), timeouts).toNanos();
    }
}
