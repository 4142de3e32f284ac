package proglog.kafkatest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// What `-Dproglog.faults` does to a suite, which runs in a JVM of its own.
@Tag("long")
final class FaultSwitchTest {

    /// Only its last test has a mistake.
    @WithTestBroker(partitions = 2, brokerProperties = "group.initial.rebalance.delay.ms=0")
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static final class Suite {

        private static final AtomicBoolean CAME_AGAIN = new AtomicBoolean();

        @Test
        void aCorrectApplication(TestBroker broker) throws InterruptedException {
            var application = new JavaApplication(broker.bootstrapServers(), "correct");
            List<String> sent = application.produce("orders");

            assertThat(application.consume("orders", "classic", "classic", sent.size()))
                    .as("a record is delivered again")
                    .hasSizeGreaterThan(sent.size());
            application.copy("orders", "copies", "consumer", sent.size());

            assertThat(broker.awaitRecords("copies", sent.size()))
                    .map(TestRecord::value)
                    .containsExactlyInAnyOrderElementsOf(sent);
        }

        // A rebalance would make it skip what is sent meanwhile.
        @Test
        void aNewGroupThatBeginsAtTheEnd(TestBroker broker) {
            var application = new JavaApplication(broker.bootstrapServers(), "latest");
            broker.createTopic("news", 2);
            try (var consumer =
                    application.consumer(
                            "news", "classic", Map.of("auto.offset.reset", "latest"))) {
                consumer.subscribe(List.of("news"));
                Clients.await(() ->
                        consumer.poll(Duration.ZERO).isEmpty() && !consumer.assignment().isEmpty());
                consumer.assignment().forEach(consumer::position);
                broker.send("news", "key", "pen");
                Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());

                consumer.commitSync();
            }
        }

        @Test
        void aTestWithARuleOfItsOwn(TestBroker broker) throws Exception {
            broker.on("Produce").disconnect();

            new Clients(broker).send("ruled", "pen", Map.of("enable.idempotence", false));

            assertThat(broker.records("ruled")).hasSize(1);
        }

        // A listener that outlives its test, as Spring's do. It goes on when the test has ended.
        @Test
        void endsBeforeItsRecordComesAgain(TestBroker broker) {
            broker.send("events", "key", "pen");
            var consumer =
                    new JavaApplication(broker.bootstrapServers(), "listener")
                            .consumer("listener", "classic", Map.of());
            consumer.subscribe(List.of("events"));
            Clients.await(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
            assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
            Thread test = Thread.currentThread();

            CompletableFuture.runAsync(
                            () -> {
                                try (consumer) {
                                    Clients.await(() -> isSettling(test));
                                    Clients.await(
                                            () -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
                                    CAME_AGAIN.set(true);
                                    consumer.commitSync();
                                }
                            })
                    .isDone();
        }

        private static boolean isSettling(Thread test) {
            return Stream.of(test.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("endTest"));
        }

        @Test
        void findsNothingLeftOfTheTestBefore() {
            assertThat(CAME_AGAIN).isTrue();
        }

        @Test
        void writesWithoutIdempotence(TestBroker broker) {
            Map<String, Object> settings = Map.of("enable.idempotence", false, "linger.ms", 0);
            try (var producer =
                    new JavaApplication(broker.bootstrapServers(), "careless").producer(settings)) {
                IntStream.range(0, 100)
                        .forEach(i -> {
                            producer.send(Clients.record("twice", "" + i)).isDone();
                            producer.flush();
                        });
            }

            assertThat(broker.records("twice")).map(TestRecord::value).doesNotHaveDuplicates();
        }

        /// Runs the test that the argument names, or all.
        public static void main(String[] arguments) {
            var summary = new SummaryGeneratingListener();
            var tests =
                    arguments.length == 0
                            ? selectClass(Suite.class)
                            : selectMethod(Suite.class, arguments[0], TestBroker.class.getName());
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request().selectors(tests).build(),
                            summary);
            summary.getSummary()
                    .getFailures()
                    .forEach(one ->
                            System.out.printf(
                                    "FAILED %s %s%n",
                                    one.getTestIdentifier().getDisplayName(),
                                    one.getException().toString().replace('\n', ' ')));
            System.out.println("PASSED " + summary.getSummary().getTestsSucceededCount());
        }
    }

    private static List<String> run(String faults, String... tests) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Jdks.here().java().toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Dproglog.faults=" + faults,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Suite.class.getName()));
        command.addAll(List.of(tests));
        Process suite = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            return suite.inputReader(UTF_8).lines().toList();
        } finally {
            suite.destroyForcibly();
        }
    }

    private static List<String> during(List<String> output) {
        return output.stream()
                .dropWhile(line -> !line.equals("  The application has met:"))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .toList();
    }

    @Test
    void onlyAMistakeFailsAndItsReportSaysHowToRepeatItAlone() throws IOException {
        List<String> output = run("all,seed=7");

        assertThat(output)
                .contains(
                        "PASSED 5",
                        "proglog: the tests run under faults: -Dproglog.faults=all,seed=7",
                        "  The same faults, also for this test alone: -Dproglog.faults=all,seed=7")
                .anyMatch(
                        line -> line.endsWith("writesWithoutIdempotence has failed under faults."));
        assertThat(output)
                .filteredOn(line -> line.contains("has ended before"))
                .singleElement()
                .asString()
                .contains("endsBeforeItsRecordComesAgain", "awaitProcessed(\"listener\")");
        assertThat(during(output))
                .startsWith(
                        "    lost-ack: a write of 'careless' to 'twice' was stored, and not"
                                + " acknowledged")
                .anyMatch(line -> line.contains("lacks enable.idempotence=true"))
                .isEqualTo(during(run("all,seed=7", "writesWithoutIdempotence")));
    }

    @Test
    void aSparedClientIsNotStruck() throws IOException {
        assertThat(run("spare=care", "writesWithoutIdempotence"))
                .contains("PASSED 1")
                .anyMatch(line -> line.matches(".*-Dproglog.faults=all,spare=care,seed=\\d+"));
    }

    @Test
    void aMisspeltFaultFailsTheTests() throws IOException {
        assertThat(run("rebalanse", "writesWithoutIdempotence"))
                .contains("PASSED 0")
                .anyMatch(line -> line.contains("the faults have no word 'rebalanse'; write all"));
    }
}
