package proglog.kafka.protocol;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.topics.MetadataCache;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// The ids by which Kafka's protocol tells topics of the same name apart. Thread-safe.
///
/// A topic's id has the id of its first partition, which the catalogue never gives out again.
public final class TopicIds {

    private final MetadataCache metadata;
    private volatile Map<Uuid, String> names =
            Map.of(); // may have deleted topics, or lack new ones
    private CatalogueState indexed = CatalogueState.getDefaultInstance(); // guarded by this

    public TopicIds(MetadataCache metadata) {
        this.metadata = metadata;
    }

    /// The id of the topic with these partitions.
    public static Uuid of(List<PartitionEntry> partitions) {
        return of(partitions.getFirst());
    }

    private static Uuid of(PartitionEntry first) {
        return new Uuid(first.getId(), first.getCreatedMillis());
    }

    /// The partitions of the topic with `id`, and never those of a later topic of its name; empty
    /// if this node knows no such topic.
    public List<PartitionEntry> partitions(Uuid id) {
        return name(id).map(metadata::partitions)
                .filter(found -> !found.isEmpty() && of(found).equals(id))
                .orElse(List.of());
    }

    /// The name of the topic with `id`, as far as this node knows. Only the first miss after a
    /// change of the catalogue visits all topics.
    public Optional<String> name(Uuid id) {
        return find(id, names).or(() -> find(id, currentNames()));
    }

    /// The name of a topic that a message gives by `name` or by `id`; empty for an unknown id.
    public String name(@Nullable String name, Uuid id) {
        return name == null || name.isEmpty() ? name(id).orElse("") : name;
    }

    /// `topic` with its name. Throws Kafka's error if no topic has its id; as in Kafka, that comes
    /// before the ACL, which needs the name.
    public RequestedTopic resolve(RequestedTopic topic) {
        if (topic.id().isEmpty() || !topic.name().isEmpty()) {
            return topic;
        }
        return new RequestedTopic(
                name(topic.id().get())
                        .orElseThrow(() -> KafkaErrors.unknown(metadata, Errors.UNKNOWN_TOPIC_ID)),
                topic.id());
    }

    /// A partition of the resolved `topic`, and never one of a later topic with the same name.
    public PartitionEntry partition(RequestedTopic topic, int index) {
        PartitionEntry found =
                metadata.partition(topic.name(), index)
                        .orElseThrow(() -> KafkaErrors.unknown(metadata));
        // The topic had the id when it was resolved. If it still has it, it had it in between.
        if (topic.id().isPresent() && !has(topic.name(), topic.id().get())) {
            throw Errors.INCONSISTENT_TOPIC_ID.exception();
        }
        return found;
    }

    private Optional<String> find(Uuid id, Map<Uuid, String> index) {
        return Optional.ofNullable(index.get(id)).filter(name -> has(name, id));
    }

    private boolean has(String topic, Uuid id) {
        return metadata.partition(topic, 0).filter(first -> of(first).equals(id)).isPresent();
    }

    @SuppressWarnings("ReferenceEquality") // equals would visit all partitions
    private synchronized Map<Uuid, String> currentNames() {
        CatalogueState now = metadata.catalogue();
        if (now != indexed) {
            Map<Uuid, String> index = new HashMap<>();
            now.getPartitionsMap().values().stream()
                    .filter(partition -> PartitionNames.isTopic(partition.getName()))
                    .forEach(first -> index.put(of(first), first.getName()));
            names = index;
            indexed = now;
        }
        return names;
    }
}
