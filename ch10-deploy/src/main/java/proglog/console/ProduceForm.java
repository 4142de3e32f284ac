package proglog.console;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import proglog.Bytes;
import proglog.ProducerSequence;
import proglog.loadbalance.Message;
import proglog.loadbalance.Topic;
import tools.jackson.databind.JsonNode;

/// A record that the page wants to produce to a topic. Immutable.
///
/// ```json
/// {"key":"4711","value":"2 pencils","headers":[{"name":"by","value":"shop"}],"partition":0}
/// ```
///
/// Only `value` is required. A key or a value is a string, `null`, or `{"hex":"00ff"}`.
record ProduceForm(int partition, Message message) {

    private static final Set<String> FIELDS = Set.of("key", "value", "headers", "partition");

    /// Reads `body` for a topic with so many `partitions`, or throws an `IllegalArgumentException`.
    ///
    /// @param sequence the request's [AppendId]
    static ProduceForm parse(Bytes body, int partitions, ProducerSequence sequence) {
        JsonNode form =
                ConsoleJson.object(body)
                        .filter(json -> FIELDS.containsAll(json.propertyNames()))
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the body must be a JSON object with value, and optionally"
                                                + " key, headers and partition"));
        Message message =
                new Message(
                        Optional.ofNullable(form.get("key")).map(key -> bytes(key, "the key")),
                        headers(form.path("headers")),
                        bytes(form.path("value"), "the value"));
        int partition =
                form.hasNonNull("partition")
                        ? TopicQuery.partition(form.path("partition").toString(), partitions)
                        : message.key()
                                .map(key -> Topic.partitionOf(key, partitions))
                                .orElseGet(() -> anyPartition(partitions, sequence));
        return new ProduceForm(partition, message);
    }

    // Only the partition that has stored a batch recognizes its retry.
    private static int anyPartition(int partitions, ProducerSequence sequence) {
        return sequence.isNone()
                ? ThreadLocalRandom.current().nextInt(partitions)
                : Math.floorMod(sequence.producer(), partitions);
    }

    private static List<Map.Entry<String, Bytes>> headers(JsonNode given) {
        if (given.isMissingNode()) {
            return List.of();
        }
        if (!given.isArray() || !given.valueStream().allMatch(one -> one.path("name").isString())) {
            throw new IllegalArgumentException(
                    "headers must be an array of objects with a name and a value");
        }
        return given.valueStream()
                .map(one ->
                        Map.entry(
                                one.path("name").asString(),
                                bytes(one.path("value"), "a header's value")))
                .toList();
    }

    private static Bytes bytes(JsonNode given, String what) {
        if (given.isNull()) {
            return Bytes.NULL;
        }
        if (given.isString()) {
            return Bytes.utf8(given.asString());
        }
        if (!given.path("hex").isString()) {
            throw new IllegalArgumentException(
                    what + " must be a string, null, or {\"hex\":\"00ff\"}");
        }
        return hex(given.path("hex").asString(), what);
    }

    /// The bytes that a user has typed in hexadecimal as `what`, or an `IllegalArgumentException`.
    static Bytes hex(String digits, String what) {
        try {
            return Bytes.wrap(HexFormat.of().parseHex(digits.replaceAll("\\s", "")));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    what + " must be pairs of hexadecimal digits, such as 00 ff", invalid);
        }
    }
}
