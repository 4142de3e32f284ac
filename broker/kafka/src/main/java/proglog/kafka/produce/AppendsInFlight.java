package proglog.kafka.produce;

import io.netty.util.AttributeKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.Appender;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.kafka.network.Connection;
import proglog.kafka.network.EarlySteps;
import proglog.topics.partition.KafkaBatch;
import proglog.topics.partition.Partition;

/// The appends that one connection has in flight. Those to one partition share a pipeline, and so
/// are stored and finished in their order. An append waits for no other partition, so a partition
/// without a majority holds only its own memory. Only the connection's thread uses this class,
/// except that any thread reports a commit.
final class AppendsInFlight implements EarlySteps {

    private static final AttributeKey<AppendsInFlight> KEY =
            AttributeKey.valueOf("proglog.appends");

    private final Connection connection;
    private final PipelineOrder order = new PipelineOrder();
    private final Map<Partition, Partition.Pipeline> pipelines = new HashMap<>(); // until idle
    private final Map<Object, Deque<InFlight>> inFlight = new HashMap<>(); // likewise
    private final Queue<Deque<InFlight>> committed = new ConcurrentLinkedQueue<>(); // with a result

    /// @param isDue completes when `finish` can run without blocking
    private record InFlight(CompletableFuture<?> isDue, Runnable finish) {}

    private AppendsInFlight(Connection connection) {
        this.connection = connection;
    }

    static AppendsInFlight on(Connection connection) {
        var attribute = connection.client().channel().attr(KEY);
        if (attribute.get() == null) {
            AppendsInFlight appends = new AppendsInFlight(connection);
            connection.attach(appends);
            attribute.set(appends);
        }
        return attribute.get();
    }

    PipelineOrder order() {
        return order;
    }

    /// Starts to append `batch` after this client's earlier batches. `finish` gets the offsets from
    /// its argument, which throws if the append failed. `finish` runs before the connection's later
    /// steps.
    void begin(
            Partition partition,
            KafkaBatch batch,
            Deadline deadline,
            Consumer<Supplier<OffsetRange>> finish) {
        Partition.Pipeline pipeline = pipelines.computeIfAbsent(partition, Partition::appender);
        Appender.Begun begun = pipeline.begin(batch, deadline);
        Supplier<OffsetRange> result =
                () -> {
                    try {
                        return begun.await();
                    } catch (RuntimeException failure) {
                        pipelines.remove(partition, pipeline); // it would fail all later batches
                        throw failure;
                    }
                };
        afterCommit(partition, begun, () -> finish.accept(result));
    }

    /// Runs `finish` when `begun` has ended, after this client's earlier appends to `partition`.
    void afterCommit(Object partition, Appender.Begun begun, Runnable finish) {
        CompletableFuture<@Nullable Void> isDue = new CompletableFuture<>();
        Deque<InFlight> ofPartition = inFlight.computeIfAbsent(partition, _ -> new ArrayDeque<>());
        begun.whenDone(() -> {
            isDue.complete(null);
            committed.add(ofPartition);
            connection.wake();
        });
        CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();
        connection.holdUntil(finished);
        ofPartition.add(
                new InFlight(
                        isDue,
                        () -> {
                            finished.complete(null);
                            finish.run();
                        }));
    }

    @Override
    public boolean isDue() {
        return !committed.isEmpty();
    }

    @Override
    public void finishDue(Executor guard) {
        Deque<InFlight> ofPartition = committed.remove();
        while (!ofPartition.isEmpty() && ofPartition.element().isDue().isDone()) {
            guard.execute(ofPartition.remove().finish());
        }
    }

    @Override
    public void idle() {
        pipelines.clear();
        inFlight.clear();
    }
}
