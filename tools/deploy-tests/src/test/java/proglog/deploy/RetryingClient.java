package proglog.deploy;

import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.ProducerSequence;
import proglog.grpc.RemoteLog;

/// A producer's connection to one node, and to the next one after a failure. For one thread only.
final class RetryingClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Supplier<List<NodeEndpoint>> endpoints;
    private final long producer;
    private Optional<ManagedChannel> channel = Optional.empty();
    private int turn;

    RetryingClient(Supplier<List<NodeEndpoint>> endpoints, long producer) {
        this.endpoints = endpoints;
        this.producer = producer;
    }

    /// Appends `value` idempotently; returns its offset, or nothing after a failure.
    Optional<Long> append(long sequence, String value) {
        Batch batch =
                new Batch(List.of(Bytes.utf8(value)), new ProducerSequence(producer, sequence));
        try (RemoteLog log = new RemoteLog(open())) {
            return Optional.of(log.append(batch, Deadline.after(TIMEOUT)).first());
        } catch (CommitLogException | IllegalStateException _) {
            close();
            LockSupport.parkNanos(PAUSE.toNanos());
            return Optional.empty();
        }
    }

    private ManagedChannel open() {
        if (channel.isEmpty()) {
            List<NodeEndpoint> now = endpoints.get();
            if (now.isEmpty()) {
                throw new IllegalStateException("no node is running");
            }
            channel = Optional.of(now.get(turn++ % now.size()).open());
        }
        return channel.orElseThrow();
    }

    @Override
    public void close() {
        channel.ifPresent(ManagedChannel::shutdownNow);
        channel = Optional.empty();
    }
}
