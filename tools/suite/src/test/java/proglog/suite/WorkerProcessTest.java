package proglog.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.suite.samples.Ending;
import proglog.suite.samples.Hanging;
import proglog.suite.samples.Sample;

final class WorkerProcessTest {

    private static final Module HERE =
            new Module(Path.of("../..").toAbsolutePath().normalize(), "tools/suite");

    private static TestClass test(Class<?> type) {
        return new TestClass(HERE, type.getName(), Set.of(), false);
    }

    private static WorkerProcess start(Selection selection, SlowTests slow) throws IOException {
        return WorkerProcess.start(Host.alone(HERE), selection, slow, 0);
    }

    private static ClassResult run(Selection selection, SlowTests slow, Class<?> type)
            throws IOException {
        try (WorkerProcess worker = start(selection, slow)) {
            return worker.run(test(type));
        }
    }

    @Test
    void tellsWhatCameOfEachTest() throws IOException {
        ClassResult result = run(Selection.QUICK, SlowTests.EXCLUDED, Sample.class);

        assertThat(result.passed()).isEqualTo(1);
        assertThat(result.skipped()).containsExactly("Assumption failed: needs a full moon");
        assertThat(result.failures())
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure.test()).startsWith("fails()");
                    assertThat(failure.reason()).contains("[a sum]", "Sample.java:");
                });
        assertThat(result.elapsed()).isPositive();
        assertThat(result.processor()).isPositive();
    }

    @Test
    void leavesOutWhatIsNotAskedFor() throws IOException {
        assertThat(run(Selection.REST, SlowTests.EXCLUDED, Sample.class).passed()).isEqualTo(2);
        assertThat(run(Selection.PLAIN, SlowTests.EXCLUDED, Sample.class).passed()).isEqualTo(2);
        assertThat(run(Selection.ALL, SlowTests.INCLUDED, Sample.class).passed()).isEqualTo(4);
        assertThat(run(Selection.ALL, SlowTests.ONLY, Sample.class).passed()).isEqualTo(1);
    }

    @Test
    void aJvmThatEndsIsAFailure() throws IOException {
        ClassResult result = run(Selection.ALL, SlowTests.EXCLUDED, Ending.class);

        assertThat(result.failures())
                .containsExactly(new ClassResult.Failure("its JVM", "ended before the tests did"));
    }

    @Test
    void theEndOfEachTestRestartsTheTimer() throws IOException {
        List<CompletableFuture<?>> timers = new ArrayList<>();
        try (WorkerProcess worker = start(Selection.QUICK, SlowTests.EXCLUDED)) {
            var _ =
                    worker.run(
                            test(Sample.class),
                            () -> {
                                timers.add(new CompletableFuture<>());
                                return timers.getLast();
                            });
        }

        // One timer is for the start, and one for each test: passed, failed and skipped.
        assertThat(timers).hasSize(4).allMatch(CompletableFuture::isCancelled);
    }

    @Test
    @Tag("long")
    void aStuckJvmIsKilledWithWhatItHasStarted() throws IOException {
        var timers =
                List.of(new CompletableFuture<>(), CompletableFuture.completedFuture(true))
                        .iterator();
        try (WorkerProcess worker = start(Selection.ALL, SlowTests.EXCLUDED)) {
            ClassResult result = worker.run(test(Hanging.class), timers::next);

            assertThat(result.passed()).isEqualTo(1);
            assertThat(result.failures())
                    .containsExactly(
                            new ClassResult.Failure(
                                    "its JVM",
                                    "was killed, because no test had ended for 50 minutes"));
            assertThat(worker.isAlive()).isFalse();
        }
        try (FileChannel file =
                        FileChannel.open(
                                HERE.folder().resolve(Hanging.LOCKED), StandardOpenOption.WRITE);
                FileLock lock = file.lock()) { // waits until the program has ended
            assertThat(lock.isValid()).isTrue();
        }
    }

    @Test
    void aFailureIsToldWithAllThatOneNeeds() throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Reporter reporter =
                new Reporter(
                        new PrintStream(said, true, StandardCharsets.UTF_8),
                        false,
                        List.of(test(Sample.class)));

        reporter.ended(run(Selection.QUICK, SlowTests.EXCLUDED, Sample.class));

        assertThat(reporter.sum()).isFalse();
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("FAILED Sample.fails()", "[a sum]", "| the seed is 42")
                .contains("again: ./proglog test Sample\n")
                .doesNotContain("nothing to see here")
                .contains("skipped: Assumption failed: needs a full moon\n")
                .endsWith("\n1 passed, 1 failed, 1 skipped\n");
    }

    @Test
    void timesNameModulesAndClasses() {
        ClassResult result =
                new ClassResult(
                        test(Sample.class),
                        7,
                        List.of(),
                        List.of(),
                        Duration.ofMillis(1500),
                        Duration.ofMillis(700));

        assertThat(new Times(List.of(result)).tables().lines().map(String::strip))
                .anyMatch(line -> line.matches("tools/suite +7 +1\\.5 +0\\.7"))
                .anyMatch(line -> line.matches("suite Sample +7 +1\\.5 +0\\.7"));
    }
}
