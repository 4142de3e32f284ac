package proglog.console;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import proglog.Bytes;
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
    static ProduceForm parse(Bytes body, int partitions) {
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
                                .orElseGet(() -> ThreadLocalRandom.current().nextInt(partitions));
        return new ProduceForm(partition, message);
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
        try {
            return Bytes.wrap(
                    HexFormat.of().parseHex(given.path("hex").asString().replaceAll("\\s", "")));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    what + " must be pairs of hexadecimal digits, such as 00 ff", invalid);
        }
    }
}
