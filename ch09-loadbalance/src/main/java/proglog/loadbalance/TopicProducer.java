package proglog.loadbalance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.LogUnavailableException;

/// Appends to the partitions of a [Topic], with the guarantees of a [Producer] in each.
/// Thread-safe.
///
/// A message with a key goes to [Topic#partitionOf] that key. Messages without a key go to the
/// partitions in turn.
public final class TopicProducer implements AutoCloseable {

    /// Where a message is stored. Immutable.
    ///
    /// @param partition counted from 0
    /// @param offset the record's offset in that partition
    public record Receipt(int partition, long offset) {}

    private final KnownPartitions partitions;
    private final ProducerConfig config;
    private final Map<Integer, MessageProducer> producers = new HashMap<>(); // guarded by this
    // From a random start, because many producers send only one message.
    private final AtomicInteger turn = new AtomicInteger(ThreadLocalRandom.current().nextInt());
    private boolean isClosed; // guarded by this

    TopicProducer(KnownPartitions partitions, ProducerConfig config) {
        this.partitions = partitions;
        this.config = config;
    }

    /// Appends `message`. Blocks while the buffer of its partition is full. See [Producer#send].
    public CompletableFuture<Receipt> send(Message message) {
        return send(message, OptionalInt.empty(), OptionalLong.empty());
    }

    /// The same with the partition and the timestamp of a record that is copied. Throws an
    /// `IllegalArgumentException` if the topic has no such partition.
    ///
    /// @param timestampMillis what Kafka's consumers see in place of the time of the append
    public CompletableFuture<Receipt> send(
            Message message, OptionalInt chosen, OptionalLong timestampMillis) {
        List<NamedLog> all = including(chosen.orElse(0));
        int partition = chosen.orElseGet(() -> partitionOf(message, all.size()));
        Optional<MessageProducer> producer = producer(partition, all);
        if (producer.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new LogUnavailableException("the producer is closed"));
        }
        // With thenApply, callbacks would get the failure wrapped in a CompletionException.
        CompletableFuture<Receipt> receipt = new SendFuture<>();
        var unused =
                producer.get()
                        .send(message, timestampMillis)
                        .handle((offset, failure) ->
                                failure == null
                                        ? receipt.complete(new Receipt(partition, offset))
                                        : receipt.completeExceptionally(failure));
        return receipt;
    }

    private List<NamedLog> including(int partition) {
        List<NamedLog> recent = partitions.recent();
        List<NamedLog> all = partition < recent.size() ? recent : partitions.confirm();
        if (partition < 0 || partition >= all.size()) {
            throw new IllegalArgumentException(
                    "the topic has no partition %s; its last partition is %s"
                            .formatted(partition, all.size() - 1));
        }
        return all;
    }

    private int partitionOf(Message message, int count) {
        return message.key()
                .map(key -> Topic.partitionOf(key, count))
                .orElseGet(() -> Math.floorMod(turn.getAndIncrement(), count));
    }

    private synchronized Optional<MessageProducer> producer(int partition, List<NamedLog> all) {
        if (isClosed) {
            return Optional.empty();
        }
        long share = Math.max(1, config.bufferBytes() / all.size());
        return Optional.of(
                producers.computeIfAbsent(
                        partition,
                        absent -> all.get(partition).producer(config.withBufferBytes(share))));
    }

    private synchronized List<MessageProducer> started() {
        return List.copyOf(producers.values());
    }

    /// Waits until every earlier send has its result.
    public void flush() {
        started().forEach(MessageProducer::flush);
    }

    /// Accepts no more sends, and waits as [#flush] does.
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        started().forEach(MessageProducer::close);
    }
}
