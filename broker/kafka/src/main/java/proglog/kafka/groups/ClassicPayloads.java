package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/// Translates the subscriptions and assignments of classic consumers, which name topics, to the
/// partitions of an [EpochGroup] and back. It leaves out partitions that `topics` lacks. Immutable.
record ClassicPayloads(TopicLayout topics) {

    private static final short OLDEST = 0; // every client reads this version

    // librdkafka copies a member's data from its subscription into its assignment.
    private static final Set<String> STANDARD =
            Set.of("range", "roundrobin", "sticky", "cooperative-sticky");

    /// Empty if `bytes` are not a consumer's subscription.
    static Optional<Subscription> subscription(ByteString bytes) {
        try {
            return Optional.of(
                    ConsumerProtocol.deserializeSubscription(bytes.asReadOnlyByteBuffer()));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    static ByteString subscription(List<String> names) {
        return ByteString.copyFrom(
                ConsumerProtocol.serializeSubscription(new Subscription(names), OLDEST));
    }

    /// The partitions that a member still reads while it joins. An eager member has none.
    Set<PartitionKey> owned(Subscription subscription) {
        return keys(subscription.ownedPartitions());
    }

    /// Empty if `assignment` is not a consumer's, or has data of a custom `assignor`.
    Optional<Set<PartitionKey>> assigned(ByteString assignment, String assignor) {
        if (assignment.isEmpty()) {
            return Optional.of(Set.of());
        }
        try {
            Assignment decoded =
                    ConsumerProtocol.deserializeAssignment(assignment.asReadOnlyByteBuffer());
            ByteBuffer custom = decoded.userData();
            return Optional.of(keys(decoded.partitions()))
                    .filter(_ ->
                            custom == null
                                    || !custom.hasRemaining()
                                    || STANDARD.contains(assignor));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private Set<PartitionKey> keys(List<TopicPartition> partitions) {
        return partitions.stream()
                .flatMap(one ->
                        Stream.ofNullable(topics.byName().get(one.topic()))
                                .filter(topic ->
                                        one.partition() >= 0
                                                && one.partition() < topic.partitions())
                                .map(topic -> new PartitionKey(topic.id(), one.partition())))
                .collect(Collectors.toSet());
    }

    ByteString assignment(Collection<PartitionKey> partitions) {
        List<TopicPartition> named = new ArrayList<>();
        PartitionKey.byTopic(partitions)
                .forEach((id, indexes) -> {
                    String name = topics.names().get(id);
                    if (name != null) {
                        indexes.forEach(index -> named.add(new TopicPartition(name, index)));
                    }
                });
        return ByteString.copyFrom(
                ConsumerProtocol.serializeAssignment(new Assignment(named), OLDEST));
    }
}
