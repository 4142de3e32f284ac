package proglog.kafkatest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import proglog.kafkatest.HostCalls.Struck;

/// Under `-Dproglog.faults`, begins the draws again for each test, and says what has struck a test
/// that fails. The JUnit Platform finds and calls it. Thread-safe.
public final class FaultReports implements TestExecutionListener {

    private static final int SHOWN = 20;
    private static final int SHOWN_EARLIER = 3;

    private final FaultSwitch faults = FaultSwitch.OF_THIS_JVM;
    private final Map<String, Marks> running = new HashMap<>(); // guarded by this, as the others
    private Marks latest = new Marks(0, 0);
    private int failed;

    /// The numbers of the first fault of the test before, and of this test.
    private record Marks(long before, long own) {}

    /// For the JUnit Platform.
    public FaultReports() {}

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            faults.begin(test.getUniqueId());
            long next = ask(host -> host.beginTest(test.getUniqueId())).orElse(0L);
            latest = new Marks(latest.own(), next);
            running.put(test.getUniqueId(), latest);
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
        Marks marks = Optional.ofNullable(running.remove(test.getUniqueId())).orElse(latest);
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            ask(host -> host.struck(marks.before()))
                    .ifPresent(struck -> System.err.println(report(name(test), struck, marks)));
        }
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName() + "." + method.getMethodName()
                : test.getDisplayName();
    }

    // A record that a fault delivers again may arrive during the next test.
    private String report(String test, List<Struck> struck, Marks marks) {
        if (struck.isEmpty()) {
            return "proglog: %s has failed, but no fault has struck during it".formatted(test);
        }
        failed++;
        List<Struck> own = struck.stream().filter(one -> one.number() >= marks.own()).toList();
        int earlier = struck.size() - own.size();
        List<String> lines = new ArrayList<>();
        lines.add("proglog: %s has failed under faults.".formatted(test));
        list("During the test:", own, lines);
        list(
                "In the test before it:",
                struck.subList(Math.max(0, earlier - SHOWN_EARLIER), earlier),
                lines);
        lines.add("  To repeat it, also alone: " + faults.repetition().orElse(""));
        return String.join(System.lineSeparator(), lines);
    }

    // Each meaning follows the first fault that has it.
    private static void list(String title, List<Struck> struck, List<String> lines) {
        if (!struck.isEmpty()) {
            lines.add("  " + title);
        }
        for (Struck one : struck.subList(0, Math.min(SHOWN, struck.size()))) {
            lines.add("    " + one.what());
            String meaning = "      " + one.meaning();
            if (!meaning.isBlank() && !lines.contains(meaning)) {
                lines.add(meaning);
            }
        }
        if (struck.size() > SHOWN) {
            lines.add("    and %s more".formatted(struck.size() - SHOWN));
        }
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (failed > 0) {
            System.err.printf(
                    "proglog: search this output for 'failed under faults' to see what has struck"
                            + " %s; %s repeats it%n",
                    failed == 1 ? "1 test" : failed + " tests", faults.repetition().orElse(""));
        }
        failed = 0;
    }
}
