package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A correct application survives every retriable fault: see [SeededRun]. `FAULT_SEEDS=17` in the
/// environment runs one seed in the slow tests, and `FAULT_SEEDS=1-1000` many.
final class RetriableFaultsTest {

    private static final int AT_ONCE = 12; // they mostly wait
    private static final int OF_A_BROKER = 100; // seeds, whose topics stay

    // A member whose last request is lost stays in its group for a session.
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "group.initial.rebalance.delay.ms", "0",
                    "group.consumer.min.heartbeat.interval.ms", "30",
                    "group.consumer.heartbeat.interval.ms", "30",
                    "group.consumer.min.session.timeout.ms", "3000",
                    "group.consumer.session.timeout.ms", "3000");

    private final Map<ApiKeys, Integer> hits = new ConcurrentSkipListMap<>();

    @Test
    @Tag("long")
    void javasClientSurvivesASample() throws InterruptedException {
        assertThat(failures(1, AT_ONCE, JavaApplication::new)).isEmpty();
        assertThat(hits.get(ApiKeys.PRODUCE)).isPositive();
    }

    @Test
    @Tag("long")
    void librdkafkaSurvivesASample() throws InterruptedException {
        LibrdkafkaApplication.assumeInstalled();

        assertThat(failures(1, AT_ONCE, LibrdkafkaApplication::new)).isEmpty();
        assertThat(hits.get(ApiKeys.PRODUCE)).isPositive();
    }

    @Test
    @Tag("slow")
    @Timeout(3 * 3600)
    void bothSurviveManySeeds() throws InterruptedException {
        LibrdkafkaApplication.assumeInstalled();
        String[] seeds = System.getenv().getOrDefault("FAULT_SEEDS", "13-36").split("-", -1);
        long last = Long.parseLong(seeds[seeds.length - 1]);
        List<String> failures = new ArrayList<>();

        for (long first = Long.parseLong(seeds[0]); first <= last; first += OF_A_BROKER) {
            long end = Math.min(last, first + OF_A_BROKER - 1);
            failures.addAll(failures(first, end, JavaApplication::new, LibrdkafkaApplication::new));
            System.out.printf("up to the seed %s, %s runs have failed%n", end, failures.size());
        }

        hits.forEach((api, count) -> System.out.printf("%s: %s hits%n", api.name, count));
        assertThat(failures).isEmpty();
    }

    private interface Maker extends BiFunction<String, String, Application> {}

    private List<String> failures(long first, long last, Maker... makers)
            throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE * makers.length);
        try (TestBroker broker = TestBroker.start(SETTINGS)) {
            PossibleRules possible = PossibleRules.of(broker);
            List<Callable<Boolean>> runs = new ArrayList<>();
            LongStream.rangeClosed(first, last)
                    .forEach(seed -> {
                        for (Maker maker : makers) {
                            String name = "seed-%s-%s".formatted(seed, runs.size());
                            var application = maker.apply(broker.bootstrapServers(), name);
                            runs.add(() -> run(broker, possible, application, seed));
                        }
                    });
            List<String> failures = new ArrayList<>();
            for (Future<Boolean> run : threads.invokeAll(runs)) {
                try {
                    run.get();
                } catch (ExecutionException failed) {
                    failures.add(String.valueOf(failed.getCause()));
                }
            }
            return failures;
        } finally {
            threads.shutdownNow();
        }
    }

    private boolean run(
            TestBroker broker, PossibleRules possible, Application application, long seed) {
        var run =
                new SeededRun(
                        broker,
                        possible,
                        application,
                        seed,
                        (api, count) -> hits.merge(api, count, Integer::sum));
        try {
            run.run();
            return true;
        } catch (Exception | AssertionError failure) {
            String message =
                    "FAULT_SEEDS=%s, %s%n%s%n%s"
                            .formatted(
                                    seed,
                                    application.getClass().getSimpleName(),
                                    run.story(),
                                    failure);
            System.out.println(message);
            throw new AssertionError(message, failure);
        }
    }
}
