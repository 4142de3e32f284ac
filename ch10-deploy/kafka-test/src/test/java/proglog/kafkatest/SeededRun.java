package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Runs an [Application] through the retriable faults that one seed draws, and checks its results.
/// The rules choose its client id, so many runs can share a broker. Not thread-safe.
final class SeededRun {

    private static final int RULES = 4; // for each step
    private static final List<ApiKeys> OF_PRODUCERS =
            List.of(
                    ApiKeys.API_VERSIONS,
                    ApiKeys.METADATA,
                    ApiKeys.INIT_PRODUCER_ID,
                    ApiKeys.PRODUCE,
                    ApiKeys.PRODUCE, // more often than the others
                    ApiKeys.PRODUCE);
    private static final List<ApiKeys> OF_CONSUMERS =
            List.of(
                    ApiKeys.API_VERSIONS,
                    ApiKeys.METADATA,
                    ApiKeys.FIND_COORDINATOR,
                    ApiKeys.OFFSET_FETCH,
                    ApiKeys.LIST_OFFSETS,
                    ApiKeys.FETCH,
                    ApiKeys.OFFSET_COMMIT);
    private static final List<ApiKeys> OF_TRANSACTIONS =
            List.of(
                    ApiKeys.ADD_PARTITIONS_TO_TXN,
                    ApiKeys.ADD_OFFSETS_TO_TXN,
                    ApiKeys.TXN_OFFSET_COMMIT,
                    ApiKeys.END_TXN);
    private static final Map<String, List<ApiKeys>> OF_PROTOCOL =
            Map.of(
                    "classic",
                    List.of(
                            ApiKeys.JOIN_GROUP,
                            ApiKeys.SYNC_GROUP,
                            ApiKeys.HEARTBEAT,
                            ApiKeys.LEAVE_GROUP),
                    "consumer",
                    List.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.CONSUMER_GROUP_HEARTBEAT));

    private final TestBroker broker;
    private final PossibleRules possible;
    private final Application application;
    private final SplittableRandom random;
    private final BiConsumer<ApiKeys, Integer> hits;
    private final List<String> story = new ArrayList<>();

    /// @param hits gets those of each rule
    SeededRun(
            TestBroker broker,
            PossibleRules possible,
            Application application,
            long seed,
            BiConsumer<ApiKeys, Integer> hits) {
        this.broker = broker;
        this.possible = possible;
        this.application = application;
        this.random = new SplittableRandom(seed);
        this.hits = hits;
    }

    /// The rules so far, for the message of a failure.
    String story() {
        return String.join("\n", story);
    }

    void run() throws Exception {
        String topic = application.name();
        String copy = topic + "-copy";
        broker.createTopic(topic, Application.PARTITIONS);
        broker.createTopic(copy, Application.PARTITIONS);

        List<String> results = under("produce", OF_PRODUCERS, () -> application.produce(topic));
        List<String> stored = values(topic);
        assertThat(results).as("the acknowledgements").hasSameElementsAs(allRecords());
        assertThat(stored).isEqualTo(allRecords());

        for (String protocol : List.of("classic", "consumer")) {
            List<String> got =
                    under(
                            "consume " + protocol,
                            all(OF_CONSUMERS, requestsOf(protocol)),
                            () ->
                                    application.consume(
                                            topic, topic + protocol, protocol, stored.size()));
            assertNoGap(got, stored.size());
        }

        String protocol = pick(List.of("classic", "consumer"));
        under(
                "copy " + protocol,
                all(
                        OF_PRODUCERS,
                        OF_CONSUMERS,
                        OF_TRANSACTIONS,
                        OF_TRANSACTIONS,
                        requestsOf(protocol)),
                () -> {
                    application.copy(topic, copy, protocol, stored.size());
                    return true;
                });
        Clients.await(() -> values(copy).size() >= stored.size()); // the last markers may follow
        assertThat(values(copy)).isEqualTo(stored);

        if (application instanceof JavaApplication clients) {
            callAsTool(new JavaCalls(clients, topic).ofTools());
        }
    }

    private static List<ApiKeys> requestsOf(String protocol) {
        return OF_PROTOCOL.getOrDefault(protocol, List.of());
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static List<ApiKeys> all(List<ApiKeys>... lists) {
        return Stream.of(lists).flatMap(List::stream).toList();
    }

    private List<String> values(String topic) {
        return broker.records(topic).stream().map(one -> String.valueOf(one.value())).toList();
    }

    private static List<String> allRecords() {
        return IntStream.range(0, Application.PARTITIONS * Application.RECORDS)
                .mapToObj(i -> i / Application.RECORDS + ":" + i % Application.RECORDS)
                .toList();
    }

    // A consumer may go back to its commit, but never past a record.
    private static void assertNoGap(List<String> got, int count) {
        Map<String, Integer> next = new HashMap<>();
        for (String record : got) {
            String[] parts = record.split(":", -1);
            int offset = Integer.parseInt(parts[1]);
            assertThat(offset).as("%s", got).isLessThanOrEqualTo(next.getOrDefault(parts[0], 0));
            next.merge(parts[0], offset + 1, Math::max);
        }
        assertThat(next.values().stream().mapToInt(end -> end).sum()).isEqualTo(count);
    }

    // Java's admin client passes many retriable errors on. It must not wait until its timeout.
    private void callAsTool(Map<ApiKeys, JavaCalls.Call> calls) throws Exception {
        ApiKeys api = pick(calls.keySet().stream().sorted().toList());
        under(
                "call",
                List.of(api),
                () -> {
                    try {
                        calls.getOrDefault(api, () -> {}).run();
                    } catch (ExecutionException | ApiException failure) {
                        story.add("  the call has ended with " + failure);
                    }
                    return true;
                });
    }

    private <T> T under(String step, List<ApiKeys> requests, Callable<T> work) throws Exception {
        story.add(step + ":");
        List<Fault> spacers = new ArrayList<>();
        Map<Fault, ApiKeys> rules = new HashMap<>();
        for (int i = 0; i < RULES; i++) {
            ApiKeys api = pick(requests);
            Requests chosen = broker.on(api.name).clientId(application.name());
            int passed = random.nextInt(3) * random.nextInt(3);
            if (passed > 0) { // the oldest rule applies, so this one lets some requests pass first
                spacers.add(chosen.times(passed).delay(Duration.ofMillis(1)));
            }
            int times = 1 + random.nextInt(2);
            rules.put(
                    draw(
                            api,
                            chosen.times(times),
                            "%s after %s, %s times".formatted(api.name, passed, times)),
                    api);
        }
        try {
            return work.call();
        } finally {
            spacers.forEach(Fault::remove);
            rules.keySet().forEach(Fault::remove);
            rules.forEach((rule, api) -> hits.accept(api, rule.hits()));
        }
    }

    private Fault draw(ApiKeys api, Requests chosen, String words) {
        List<Errors> errors =
                possible.errors(api, true).stream().filter(application::retries).toList();
        int action = random.nextInt(errors.isEmpty() ? 3 : 7);
        String what =
                action < 3
                        ? List.of("delay", "disconnect", "lose-response").get(action)
                        : pick(errors).name();
        story.add("  " + words + ": " + what);
        return switch (action) {
            case 0 -> chosen.delay(Duration.ofMillis(1 + random.nextInt(100)));
            case 1 -> chosen.disconnect();
            case 2 -> chosen.loseResponse();
            default -> chosen.respondWith(what);
        };
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
