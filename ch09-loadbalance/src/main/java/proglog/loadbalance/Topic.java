package proglog.loadbalance;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import proglog.Bytes;
import proglog.loadbalance.PartitionReader.Start;

/// All partitions of a topic, each of which is a [NamedLog]. It ends with its [Proglog].
/// Thread-safe.
///
/// Records are ordered within a partition. Producers and consumers that are in use look for added
/// partitions every five seconds. Consumers get only committed records, unless they are those of
/// [#readUncommitted].
///
/// ```java
/// Topic orders = proglog.topic("orders");
/// try (var producer = orders.producer(); var billing = orders.consumer("billing")) {
///     producer.send(Message.of("2 pencils").withKey("4711")).join();
///     bill(billing.next().message());
///     billing.save();
/// }
/// ```
public final class Topic {

    private final String name;
    private final KnownPartitions partitions;
    private final Attempts attempts;

    Topic(String name, Logs logs, Attempts attempts) {
        this(name, KnownPartitions.find(name, logs), attempts);
    }

    private Topic(String name, KnownPartitions partitions, Attempts attempts) {
        this.name = name;
        this.partitions = partitions;
        this.attempts = attempts;
    }

    /// The name of the topic.
    public String name() {
        return name;
    }

    /// Asks a node for the partitions. The index in the list is the number of the partition.
    public List<NamedLog> partitions() {
        return partitions.refresh();
    }

    /// The same, with every partition that was added before this call. Needs a majority of the
    /// nodes.
    public List<NamedLog> confirmedPartitions() {
        return partitions.confirm();
    }

    /// This topic with only its committed records, which is the default: each partition is its
    /// [NamedLog#readCommitted].
    public Topic readCommitted() {
        return new Topic(name, partitions.viewedAs(NamedLog::readCommitted), attempts);
    }

    /// This topic with the records of aborted and open transactions, too: each partition is its
    /// [NamedLog#readUncommitted].
    public Topic readUncommitted() {
        return new Topic(name, partitions.viewedAs(NamedLog::readUncommitted), attempts);
    }

    /// A producer with the default settings; the caller closes it.
    public TopicProducer producer() {
        return producer(ProducerConfig.defaults());
    }

    /// A producer that divides the buffer of `config` among the partitions; the caller closes it.
    public TopicProducer producer(ProducerConfig config) {
        return new TopicProducer(partitions, config);
    }

    /// A consumer that starts at the first record of each partition; the caller closes it.
    public TopicConsumer consumer() {
        return consumer(List.of());
    }

    /// A consumer that starts each partition at its element of `offsets`, and any further partition
    /// at its first record; the caller closes it.
    public TopicConsumer consumer(List<Long> offsets) {
        List<Long> starts = List.copyOf(offsets);
        int count = partitions().size();
        if (starts.size() > count) {
            throw new IllegalArgumentException(
                    "%s offsets were given, but '%s' has %s partitions"
                            .formatted(starts.size(), name, count));
        }
        return TopicConsumer.start(
                partitions,
                Optional.empty(),
                attempts,
                (partition, log) ->
                        new Start(
                                partition < starts.size()
                                        ? starts.get(partition)
                                        : log.offsets().first(),
                                false));
    }

    /// A consumer that starts each partition at the position that was last saved under
    /// `consumerName`, or at its first record; the caller closes it.
    public TopicConsumer consumer(String consumerName) {
        var unused = partitions();
        return TopicConsumer.start(
                partitions,
                Optional.of(consumerName),
                attempts,
                (partition, log) -> {
                    OptionalLong saved =
                            new PositionsClient(log.envelopes().channel(), attempts)
                                    .find(consumerName);
                    return new Start(
                            saved.orElseGet(() -> log.offsets().first()), saved.isPresent());
                });
    }

    /// The partition that Kafka's Java client chooses for `key` in a topic with so many
    /// `partitions`.
    public static int partitionOf(Bytes key, int partitions) {
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "partitions is %s, must be 1 or more".formatted(partitions));
        }
        return (Murmur2.hash(key) & Integer.MAX_VALUE) % partitions;
    }
}
