package proglog.oracle;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.Utils;
import proglog.Background;

/// Plays the requests of one seed against both brokers, and notes where they differ. For one thread
/// only; stories share the brokers, and differ in the names of their topics and groups.
final class Story implements AutoCloseable {

    /// @param facts of the last request that differ
    /// @param requests that have led there, without the earlier queries
    record Finding(long seed, String subject, List<String> facts, List<String> requests) {

        /// What findings with the same cause have in common.
        String kind() {
            return subject + facts.getFirst().replaceAll("\\[.*?]|-?\\d+", "");
        }

        @Override
        public String toString() {
            return "seed %s:\n  %s\n    %s"
                    .formatted(
                            seed,
                            String.join("\n  ", requests),
                            String.join("\n    ", facts.stream().limit(6).toList()));
        }
    }

    /// A request that has been sent to both brokers.
    private record Sent(
            ApiKeys api,
            ApiMessage request,
            int version,
            String text,
            Connection toKafka,
            Connection toNode,
            Consumer<ApiMessage> then) {}

    private static final Duration CATCHING_UP = Duration.ofSeconds(15);
    private static final Set<ApiKeys> QUERIES =
            EnumSet.of(
                    ApiKeys.METADATA,
                    ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                    ApiKeys.DESCRIBE_LOG_DIRS,
                    ApiKeys.DESCRIBE_CONFIGS,
                    ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                    ApiKeys.FETCH,
                    ApiKeys.LIST_OFFSETS,
                    ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                    ApiKeys.DESCRIBE_PRODUCERS,
                    ApiKeys.FIND_COORDINATOR,
                    ApiKeys.HEARTBEAT,
                    ApiKeys.OFFSET_FETCH,
                    ApiKeys.DESCRIBE_GROUPS,
                    ApiKeys.CONSUMER_GROUP_DESCRIBE,
                    ApiKeys.LIST_GROUPS);

    final Dice dice;
    final Differences differences;
    private final long seed;
    private final RealKafka broker;
    private final Side kafka;
    private final Side node;
    private final ApiVersionsResponseData served;
    private final List<String> told = new ArrayList<>();
    private final List<Sent> waiting = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private boolean hasDiverged;

    Story(long seed, RealKafka broker, int nodePort, Differences differences) {
        this.seed = seed;
        this.dice = new Dice(seed);
        this.differences = differences;
        this.broker = broker;
        this.kafka = new Side(broker.port());
        this.node = new Side(nodePort);
        this.served = node.shared().versions();
    }

    /// The story's own name for a topic or a group.
    String name(String suffix) {
        return seed + "-" + suffix;
    }

    /// Any version of `api` that the node serves; often the latest.
    int version(ApiKeys api) {
        int latest = served.apiKeys().find(api.id).maxVersion();
        return dice.oneIn(3) ? latest : latest - dice.below(latest - api.oldestVersion() + 1);
    }

    /// Plays `request`, and returns Kafka's response.
    ApiMessage play(ApiMessage request, int version) {
        return play(request, version, "");
    }

    /// The same with a `remark` on what the request's fields do not show, and without comparing the
    /// `ignored` fields of the response.
    ApiMessage play(ApiMessage request, int version, String remark, String... ignored) {
        return play(request, version, remark, (_, _) -> {}, ignored);
    }

    /// The same, but `excuse` first gets Kafka's response and the node's, and may remove one of the
    /// [Differences] from the node's.
    ApiMessage play(
            ApiMessage request,
            int version,
            String remark,
            BiConsumer<ApiMessage, ApiMessage> excuse,
            String... ignored) {
        Sent sent = send(request, version, remark, kafka.shared(), node.shared(), _ -> {});
        ApiMessage response = compare(sent, excuse, ignored);
        if (!QUERIES.contains(sent.api)) {
            if (sent.api.forwardable) { // to the controller
                broker.awaitMetadata(kafka.shared());
            }
            settle();
        }
        return response;
    }

    /// Plays a request of the member `client` that may have to wait for other members. Kafka's
    /// response goes to `then`, during this step or a later one.
    ///
    /// @param isDue whether the request waits only for a timer
    void begin(
            String client,
            ApiMessage request,
            int version,
            boolean isDue,
            Consumer<ApiMessage> then) {
        Sent sent =
                send(
                        request,
                        version,
                        " by " + client,
                        kafka.connect(client),
                        node.connect(client),
                        then);
        waiting.add(sent);
        if (isDue) {
            Background.until(sent.toKafka::hasResponse);
        }
        settle();
    }

    /// Plays `query` once the node has caught up with the requests that are waiting.
    ApiMessage playWhenSettled(ApiMessage query, int version) {
        if (!waiting.isEmpty()) {
            Facts expected = facts(call(kafka, query, version));
            long end =
                    System.nanoTime()
                            + CATCHING_UP.toNanos(); // then the query shows the difference
            Background.until(() ->
                    expected.against(facts(call(node, query, version))).isEmpty()
                            || waiting.stream().anyMatch(sent -> sent.toNode.hasResponse())
                            || System.nanoTime() - end > 0);
            settle();
        }
        return play(query, version);
    }

    private static ApiMessage call(Side side, ApiMessage request, int version) {
        side.send(side.shared(), request, version);
        return side.receive(side.shared());
    }

    private Sent send(
            ApiMessage request,
            int version,
            String remark,
            Connection toKafka,
            Connection toNode,
            Consumer<ApiMessage> then) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        String text = "%s v%s%s %s".formatted(api.name, version, remark, Fields.show(request));
        if (!QUERIES.contains(api)) {
            told.add(text);
        }
        kafka.send(toKafka, request, version);
        node.send(toNode, request, version);
        return new Sent(api, request, version, text, toKafka, toNode, then);
    }

    // Kafka decides which of the waiting requests must have their responses now.
    private void settle() {
        long began = System.currentTimeMillis();
        broker.awaitGroups(kafka.shared());
        for (Sent sent : List.copyOf(waiting)) {
            if (sent.toKafka.hasResponse()) {
                waiting.remove(sent);
                sent.then.accept(compare(sent, (_, _) -> {}));
            } else if (sent.toNode.hasResponse()) {
                note(
                        sent,
                        List.of(
                                "Kafka waits, and Proglog responds "
                                        + Fields.show(node.receive(sent.toNode))));
                waiting.remove(sent);
            }
        }
        Background.until(() -> System.currentTimeMillis() > began); // so that append times differ
    }

    private ApiMessage compare(
            Sent sent, BiConsumer<ApiMessage, ApiMessage> excuse, String... ignored) {
        ApiMessage expected = kafka.receive(sent.toKafka);
        try {
            ApiMessage found = ofNode(sent);
            excuse.accept(expected, found);
            note(sent, facts(expected).against(facts(found), ignored));
        } catch (UncheckedIOException failure) {
            note(sent, List.of("Proglog gives no response: " + failure.getCause()));
            hasDiverged = true;
        }
        return expected;
    }

    // A batch that might overtake an earlier one gets one retry.
    private ApiMessage ofNode(Sent sent) {
        ApiMessage response = node.receive(sent.toNode);
        if (response instanceof ProduceResponseData produced
                && new ProduceResponse(produced)
                        .errorCounts()
                        .containsKey(Errors.NOT_ENOUGH_REPLICAS)
                && differences.include("producers")) {
            node.send(sent.toNode, sent.request, sent.version);
            return node.receive(sent.toNode);
        }
        return response;
    }

    private Facts facts(ApiMessage response) {
        return new Facts(response, name(""), differences);
    }

    private void note(Sent sent, List<String> facts) {
        if (!facts.isEmpty() && !hasDiverged) {
            List<String> requests = new ArrayList<>(told);
            if (requests.isEmpty() || !requests.getLast().equals(sent.text)) {
                requests.add("the response to " + sent.text);
            }
            findings.add(new Finding(seed, sent.api.name, facts, requests));
            hasDiverged = !QUERIES.contains(sent.api) || !waiting.isEmpty();
        }
    }

    /// Whether the brokers' states may differ, so that further requests would show nothing new.
    boolean hasDiverged() {
        return hasDiverged;
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }

    /// Notes that the story cannot go on, for example because Kafka has not responded.
    void abort(Throwable failure) {
        findings.add(
                new Finding(
                        seed,
                        "a failure",
                        Utils.stackTrace(failure).lines().toList(),
                        List.copyOf(told)));
    }

    @Override
    public void close() {
        try (node) {
            kafka.close();
        }
    }
}
