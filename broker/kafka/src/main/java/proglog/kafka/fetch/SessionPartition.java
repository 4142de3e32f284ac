package proglog.kafka.fetch;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.consensus.Consensus;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TopicIds;
import proglog.topics.partition.Partition;

/// One partition of a [FetchSession]: what the consumer asks of it, and what the consumer was told
/// last. Only the connection's thread uses it, but any thread may make it due or close it.
final class SessionPartition implements AutoCloseable {

    private final Consumer<SessionPartition> queue;
    private final Runnable wake;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final FetchPartition requested = new FetchPartition();
    private @Nullable Partition watched; // guarded by this, as the next two
    private Consensus.Registration watcher = () -> {};
    private boolean isClosed;
    private RequestedTopic topic;
    private long turn;
    private long highWatermark = -1; // as it was sent, like the next two
    private long lastStableOffset = -1;
    private long logStartOffset = -1;

    /// @param queue takes the partition when it becomes due
    /// @param wake runs after that, if the replica was the cause
    SessionPartition(RequestedTopic topic, Consumer<SessionPartition> queue, Runnable wake) {
        this.topic = topic;
        this.queue = queue;
        this.wake = wake;
    }

    RequestedTopic topic() {
        return topic;
    }

    /// Finds the name of a topic that is requested by id. As in Kafka, the session keeps that name.
    RequestedTopic resolve(TopicIds ids) {
        topic = ids.resolve(topic);
        return topic;
    }

    FetchPartition requested() {
        return requested;
    }

    // The request's own object may have tagged fields of any size, so the session does not keep it.
    void ask(FetchPartition now) {
        requested
                .setPartition(now.partition())
                .setCurrentLeaderEpoch(now.currentLeaderEpoch())
                .setFetchOffset(now.fetchOffset())
                .setPartitionMaxBytes(now.partitionMaxBytes());
        makeDue();
    }

    /// Becomes due whenever `replica` changes. Call it before looking at the replica.
    synchronized void watch(Partition replica) {
        if (!isClosed && !replica.equals(watched)) {
            watcher.close();
            watched = replica;
            watcher = replica.watch(this::changed);
        }
    }

    private void changed() {
        if (isDue.compareAndSet(false, true)) {
            queue.accept(this);
            wake.run();
        }
    }

    void makeDue() {
        if (isDue.compareAndSet(false, true)) {
            queue.accept(this);
        }
    }

    /// Lets the next change make it due again. Returns whether the session still has it.
    synchronized boolean take() {
        isDue.set(false);
        return !isClosed;
    }

    /// Its place in the order in which partitions get the room of a response.
    long turn() {
        return turn;
    }

    void setTurn(long turn) {
        this.turn = turn;
    }

    /// Returns whether `result` tells the consumer anything new, and notes it as sent.
    boolean tell(PartitionData result) {
        boolean hasFailed = result.errorCode() != Errors.NONE.code();
        boolean isNew =
                hasFailed
                        || result.records().sizeInBytes() > 0
                        || result.highWatermark() != highWatermark
                        || result.lastStableOffset() != lastStableOffset
                        || result.logStartOffset() != logStartOffset;
        highWatermark = hasFailed ? -1 : result.highWatermark(); // the end of an error is news
        lastStableOffset = result.lastStableOffset();
        logStartOffset = result.logStartOffset();
        return isNew;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        watcher.close();
        watched = null;
    }
}
