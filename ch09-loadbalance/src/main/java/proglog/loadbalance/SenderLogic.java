package proglog.loadbalance;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import proglog.LogUnavailableException;
import proglog.ProducerForgottenException;
import proglog.grpc.LogReplacedException;

/// Decides what the sender thread does next: connect, send a batch, or stop waiting for a response.
/// Has no thread, no socket and no clock; times are those of an [AwakeClock]. Not thread-safe.
final class SenderLogic {

    // When another node becomes the leader, the server of an old connection forwards each batch to
    // it. A new connection leads there directly.
    private static final long MAX_CONNECTION_NANOS = Duration.ofSeconds(10).toNanos();
    // The balancer must have seen a stream end unanswered, or the next one goes the same way.
    private static final long CANCELLATION_NANOS = Duration.ofMillis(250).toNanos();
    private static final String PAUSED =
            "this process has paused, and the cluster might no longer deduplicate a retry";

    private final ProducerConfig config;
    private final BatchQueue queue;
    private final Supplier<ProduceConnection> connections;
    private Optional<ProduceConnection> connection = Optional.empty();
    private String lastTrouble = "no server accepted the batch";
    private long connectedAt;
    private long heardAt; // of the last response, or of the first batch in flight
    private long pausesUntil;

    /// What the sender thread is to do.
    sealed interface Step {

        /// Open `connection`.
        record Connect(ProduceConnection connection) implements Step {}

        /// Send `batch` on `connection`.
        record Send(ProduceConnection connection, ProducerBatch batch) implements Step {}

        /// End a connection whose batches are all answered.
        record Finish(ProduceConnection connection) implements Step {}

        /// Cancel a connection that does not respond.
        record Abandon(ProduceConnection connection, String reason) implements Step {}

        /// Fail the sends of `batches`.
        record Fail(List<ProducerBatch> batches, RuntimeException failure) implements Step {}

        /// End the thread: every batch has its result.
        record Stop() implements Step {}
    }

    /// @param connections makes connections that are not open yet
    SenderLogic(
            ProducerConfig config,
            BatchQueue queue,
            Supplier<ProduceConnection> connections,
            long now) {
        this.config = config;
        this.queue = queue;
        this.connections = connections;
        this.pausesUntil = now;
    }

    /// The next step, if there is one now. The caller carries it out at once.
    Optional<Step> next(long now, boolean isClosing) {
        if (hasTimedOut(now)) {
            return connection.map(current -> abandon(current, now));
        }
        List<ProducerBatch> expired = queue.expire(now);
        if (!expired.isEmpty()) {
            boolean hasPaused = expired.getFirst().isUnrepeatable();
            return Optional.of(
                    new Step.Fail(
                            expired, hasPaused ? new LogUnavailableException(PAUSED) : notTaken()));
        }
        if (queue.isEmpty()) {
            return isClosing ? Optional.of(lastStep()) : Optional.empty();
        }
        return connection.isPresent() ? use(connection.get(), now) : connect(now);
    }

    // Responses have no number: a batch in flight can be abandoned only together with its
    // connection.
    private boolean hasTimedOut(long now) {
        return queue.hasInFlight()
                && (now - heardAt >= queue.answerTimeoutNanos() || queue.remainingNanos(now) <= 0);
    }

    private Step abandon(ProduceConnection current, long now) {
        lastTrouble = "no response for " + seconds(Duration.ofNanos(now - heardAt));
        connection = Optional.empty();
        queue.timedOut();
        pausesUntil = now + Math.max(queue.pauseNanos(), CANCELLATION_NANOS);
        return new Step.Abandon(current, lastTrouble);
    }

    private RuntimeException notTaken() {
        return new LogUnavailableException(
                "not accepted within %s: %s"
                        .formatted(seconds(config.deliveryTimeout()), lastTrouble));
    }

    private static String seconds(Duration time) {
        BigDecimal seconds = BigDecimal.valueOf(time.toMillis(), 3);
        return seconds.stripTrailingZeros().toPlainString() + " s";
    }

    private Step lastStep() {
        return connection.map(this::finish).orElseGet(Step.Stop::new);
    }

    private Step finish(ProduceConnection current) {
        connection = Optional.empty();
        return new Step.Finish(current);
    }

    private Optional<Step> use(ProduceConnection current, long now) {
        if (now - connectedAt >= MAX_CONNECTION_NANOS) {
            return queue.hasInFlight() ? Optional.empty() : Optional.of(finish(current));
        }
        return canSend() ? Optional.of(send(now)) : Optional.empty();
    }

    /// Whether a batch can be sent now, and none is in flight.
    boolean canSendAlone(long now) {
        return !queue.hasInFlight() && now - connectedAt < MAX_CONNECTION_NANOS && canSend();
    }

    /// The step that sends the next batch, if [#canSend].
    Step.Send send(long now) {
        if (!queue.hasInFlight()) {
            heardAt = now;
        }
        return new Step.Send(connection.orElseThrow(), queue.next());
    }

    /// Whether there is a batch to send, and a connection that takes it.
    boolean canSend() {
        return queue.hasNext() && connection.filter(ProduceConnection::isReady).isPresent();
    }

    private Optional<Step> connect(long now) {
        if (now - pausesUntil < 0) {
            return Optional.empty();
        }
        ProduceConnection next = connections.get();
        connection = Optional.of(next);
        connectedAt = now;
        return Optional.of(new Step.Connect(next));
    }

    /// How long the sender thread may wait for an event before it asks for the next step again.
    long maxWaitNanos(long now) {
        if (queue.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long nanos = queue.remainingNanos(now);
        if (queue.hasInFlight()) {
            nanos = Math.min(nanos, heardAt + queue.answerTimeoutNanos() - now);
        }
        return connection.isPresent() ? nanos : Math.min(nanos, pausesUntil - now);
    }

    /// The server has responded on `from`. Returns the batch that is stored now; none if `from` was
    /// abandoned before.
    Optional<ProducerBatch> answered(ProduceConnection from, long now) {
        if (!isCurrent(from) || !queue.hasInFlight()) {
            return Optional.empty();
        }
        heardAt = now;
        return Optional.of(queue.answered());
    }

    /// `from` has ended with `failure`. Returns the batches that have failed permanently.
    List<ProducerBatch> ended(ProduceConnection from, RuntimeException failure, long now) {
        if (!isCurrent(from)) {
            return List.of();
        }
        connection = Optional.empty();
        boolean wasIdle = queue.isEmpty();
        List<ProducerBatch> failed =
                switch (failure) {
                    case ProducerForgottenException forgotten -> queue.forgotten();
                    case LogReplacedException replaced -> queue.removeAll(false);
                    default -> queue.ended(failure).stream().toList();
                };
        pausesUntil = wasIdle ? now : now + queue.pauseNanos();
        lastTrouble = String.valueOf(failure.getMessage());
        return failed;
    }

    /// Ignores the current connection from here on; returns it, for the caller to cancel.
    Optional<ProduceConnection> disconnect() {
        Optional<ProduceConnection> left = connection;
        connection = Optional.empty();
        return left;
    }

    private boolean isCurrent(ProduceConnection from) {
        return connection.filter(from::equals).isPresent();
    }
}
