package proglog.oracle;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.utils.Utils;

/// What a response tells a client, as values by paths such as `topics[a].partitions[0].offset`.
///
/// Clients look results up by name, so the order of a list is no fact, nor is a repeated entry. Of
/// a failure they read only the error code and the faulty records.
final class Facts {

    private static final List<String> KEYS =
            List.of(
                    "name",
                    "key",
                    "topic",
                    "resourceName",
                    "groupId",
                    "memberId",
                    "groupInstanceId",
                    "partition",
                    "partitionIndex",
                    "index",
                    "batchIndex",
                    "producerId");

    // Texts for people, and the identity of the broker.
    private static final Set<String> OPAQUE =
            Set.of(
                    "errorMessage",
                    "batchIndexErrorMessage",
                    "documentation",
                    "clusterId",
                    "brokers",
                    "controllerId",
                    "leaderId",
                    "nodeId",
                    "port");

    private final SortedMap<String, SortedSet<String>> values = new TreeMap<>();
    private final ApiMessage response;
    private final String prefix;
    private final Differences differences;

    /// @param prefix of the story's topics and groups; the facts omit those of other stories
    Facts(ApiMessage response, String prefix, Differences differences) {
        this.response = response;
        this.prefix = prefix;
        this.differences = differences;
        addFields("", response);
    }

    /// Whether no part of `response` has an error.
    static boolean isSuccess(Message response) {
        return Fields.parts(response).allMatch(part -> error(Fields.of(part)) == Errors.NONE);
    }

    private static Errors error(Map<String, Object> fields) {
        return Errors.forCode((short) fields.getOrDefault("errorCode", (short) 0));
    }

    private void addFields(String path, Message part) {
        Map<String, Object> fields = Fields.of(part);
        if (error(fields) != Errors.NONE) {
            fields.keySet().retainAll(Set.of("errorCode", "recordErrors"));
        }
        fields.forEach((name, value) -> {
            if (!OPAQUE.contains(name) && !isExcepted(part, fields, name)) {
                add(path + "." + name, name.equals("errorCode") ? error(fields) : value);
            }
        });
    }

    private boolean isExcepted(Message part, Map<String, Object> fields, String name) {
        return switch (name) {
            case "leaderEpoch" ->
                    (part instanceof MetadataResponsePartition
                                    || part instanceof DescribeTopicPartitionsResponsePartition)
                            && differences.include("leader epochs");
            case "sessionId" -> differences.include("fetch sessions");
            case "producerId" -> part instanceof InitProducerIdResponseData; // an arbitrary number
            case "lastTimestamp" -> differences.include("producers");
            case "value", "configSource", "synonyms" ->
                    Settings.hasOtherDefault(String.valueOf(fields.get("name")), differences)
                            && (name.equals("synonyms")
                                    || !Objects.equals(
                                            fields.get("configSource"),
                                            ConfigSource.TOPIC_CONFIG.id()));
            default -> false;
        };
    }

    private void add(String path, Object value) {
        switch (value) {
            case Message part -> addFields(path, part);
            case MemoryRecords records -> records.batches().forEach(batch -> addBatch(path, batch));
            case Collection<?> all when all.stream().allMatch(Message.class::isInstance) ->
                    all.forEach(entry -> addEntry(path, (Message) entry));
            case Collection<?> all when path.endsWith(".partitions") || path.endsWith("Names") ->
                    all.forEach(entry -> add(path, entry));
            case Collection<?> brokers -> add(path, brokers.size() + " brokers");
            case Long time
                    when Math.abs(time - System.currentTimeMillis())
                            < Duration.ofHours(1).toMillis() ->
                    add(path, "now");
            default -> values.computeIfAbsent(path, _ -> new TreeSet<>()).add(Fields.show(value));
        }
    }

    private void addEntry(String path, Message entry) {
        Map<String, Object> fields = Fields.of(entry);
        String key =
                KEYS.stream()
                        .flatMap(name -> Stream.ofNullable(fields.get(name)))
                        .map(Fields::show)
                        .collect(Collectors.joining(" "));
        key = key.isEmpty() ? String.valueOf(fields.get("topicId")) : key;
        boolean isListed =
                response instanceof MetadataResponseData
                        || response instanceof ListGroupsResponseData;
        boolean isForeign =
                isListed
                        && path.lastIndexOf('.') == 0
                        && error(fields) == Errors.NONE
                        && !key.startsWith(prefix);
        if (!isForeign
                && (!path.endsWith(".configs")
                        || Settings.NAMES.contains(key)
                        || Settings.BROKER_NAMES.contains(key))) {
            addFields(path + "[" + key + "]", entry);
        }
    }

    private void addBatch(String parent, RecordBatch batch) {
        String path = parent + "[" + batch.baseOffset() + "]";
        add(path + ".isValid", batch.isValid());
        add(path + ".codec", batch.compressionType());
        add(path + ".leaderEpoch", batch.partitionLeaderEpoch());
        add(
                path + ".producer",
                "%s/%s/%s"
                        .formatted(
                                batch.producerId(), batch.producerEpoch(), batch.baseSequence()));
        add(path + ".timestampType", batch.timestampType());
        add(path + ".maxTimestamp", batch.maxTimestamp());
        for (var record : batch) {
            String own = path + "[" + record.offset() + "]";
            add(own + ".timestamp", record.timestamp());
            add(own + ".key", record.hasKey() ? Utils.toArray(record.key()) : "null");
            add(own + ".value", record.hasValue() ? Utils.toArray(record.value()) : "null");
            add(own + ".headers", Arrays.toString(record.headers()));
        }
    }

    /// A line for each fact that the `node` states otherwise; only error codes if those differ.
    List<String> against(Facts node, String... ignored) {
        SortedSet<String> paths = new TreeSet<>(values.keySet());
        paths.addAll(node.values.keySet());
        paths.removeIf(path -> Stream.of(ignored).anyMatch(path::endsWith));
        paths.removeIf(path -> value(path).equals(node.value(path)));
        if (paths.stream().anyMatch(path -> path.endsWith(".errorCode"))) {
            paths.removeIf(path -> !path.endsWith(".errorCode"));
        }
        return paths.stream()
                .map(path ->
                        "%s: %s in Kafka, %s in Proglog"
                                .formatted(path.substring(1), value(path), node.value(path)))
                .toList();
    }

    private String value(String path) {
        return values.containsKey(path) ? String.join(" and ", values.get(path)) : "absent";
    }
}
