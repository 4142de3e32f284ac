package proglog.kafkatest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import proglog.kafkatest.HostCalls.Struck;

/// Under `-Dproglog.faults`, gives each test draws of its own. It says what has struck a test that
/// fails, and which test has ended too early to fail. The JUnit Platform finds and calls it.
/// Thread-safe.
public final class FaultReports implements TestExecutionListener {

    private static final int SHOWN = 20;
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final FaultSwitch faults = FaultSwitch.OF_THIS_JVM;

    // All fields are guarded by this. A test has the faults from some number on.
    private final Map<String, Long> firstFaults = new HashMap<>(); // of the running tests
    private long latestFirst;
    private final List<String> summary = new ArrayList<>();

    /// For the JUnit Platform.
    public FaultReports() {}

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            faults.begin(test.getUniqueId());
            latestFirst = ask(host -> host.beginTest(test.getUniqueId())).orElse(0L);
            firstFaults.put(test.getUniqueId(), latestFirst);
        }
    }

    // A host that has crashed has said so itself.
    private <T> Optional<T> ask(Function<HostCalls, T> question) {
        try {
            return faults.repetition()
                    .flatMap(unused -> HostProcess.ifRunning())
                    .map(host -> question.apply(host.brokers()));
        } catch (IllegalStateException unavailable) {
            return Optional.empty();
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        long first =
                Objects.requireNonNullElse(firstFaults.remove(test.getUniqueId()), latestFirst);
        List<String> late =
                test.isTest() && firstFaults.isEmpty()
                        ? ask(host -> host.endTest(SETTLING)).orElse(List.of())
                        : List.of();
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            ask(host -> host.struck(first)).ifPresent(struck -> report(name(test), struck));
        } else if (!late.isEmpty()) {
            summary.add(
                    "%s has ended before the group '%s' got its records again, so it cannot show what that does; call awaitProcessed(\"%2$s\") of the TestBroker before the last assertion"
                            .formatted(name(test), late.get(0)));
        }
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName() + "." + method.getMethodName()
                : test.getDisplayName();
    }

    private void report(String test, List<Struck> struck) {
        if (struck.isEmpty()) {
            System.err.printf("proglog: %s has failed, but no fault has struck it%n", test);
            return;
        }
        List<String> lines = new ArrayList<>();
        lines.add("proglog: %s has failed under faults.".formatted(test));
        list("The application has met:", struck, true, lines);
        list("Kafka's clients handle these, or a rule has asked for them:", struck, false, lines);
        lines.add("  The same faults, also for this test alone: " + faults.repetition().orElse(""));
        System.err.println(String.join(System.lineSeparator(), lines));
        summary.add("search this output for '%s has failed under faults'".formatted(test));
    }

    // Each meaning follows the first fault that has it.
    private static void list(String title, List<Struck> all, boolean isMet, List<String> lines) {
        List<Struck> struck = all.stream().filter(one -> one.meaning().isEmpty() != isMet).toList();
        if (!struck.isEmpty()) {
            lines.add("  " + title);
        }
        for (Struck one : struck.subList(0, Math.min(SHOWN, struck.size()))) {
            lines.add("    " + one.what());
            String meaning = "      " + one.meaning();
            if (isMet && !lines.contains(meaning)) {
                lines.add(meaning);
            }
        }
        if (struck.size() > SHOWN) {
            lines.add("    and %s more".formatted(struck.size() - SHOWN));
        }
    }

    // An application's own log may be long, and the end is what people read.
    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        summary.forEach(line -> System.err.println("proglog: " + line));
        summary.clear();
    }
}
