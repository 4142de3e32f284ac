package proglog.suite;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Tells the suite what comes of the tests of one class. For many threads.
final class SuiteListener implements TestExecutionListener {

    private static final long TICK =
            10; // ms; the kernel counts in hundredths, see proc_pid_stat(5)

    private final PrintStream suite;
    private final PrintStream printed;
    private final long begin = System.nanoTime();
    private final long processor = processorMillis();
    private final Map<TestIdentifier, Long> begun = new ConcurrentHashMap<>();

    /// @param suite gets the results
    /// @param printed gets what the tests print
    SuiteListener(PrintStream suite, PrintStream printed) {
        this.suite = suite;
        this.printed = printed;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            begun.put(test, System.nanoTime());
            printed.println(ClassResult.BEGINS + name(test));
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        write("skipped", name(test), reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    write("passed");
                }
            }
            case ABORTED ->
                    write(
                            "skipped",
                            name(test),
                            result.getThrowable().map(Throwable::getMessage).orElse(""));
            case FAILED -> {
                printed.println(ClassResult.FAILED + name(test));
                write("failed", name(test), stack(result));
            }
        }
        Long since = begun.remove(test);
        if (since != null) {
            printed.println(
                    "== %s ms: %s".formatted((System.nanoTime() - since) / 1_000_000, name(test)));
        }
    }

    /// The class is done.
    synchronized void end() {
        write(
                "done",
                String.valueOf((System.nanoTime() - begin) / 1_000_000),
                String.valueOf(processorMillis() - processor));
    }

    private void write(String... cells) {
        StringBuilder line = new StringBuilder().append(TestWorker.MARK);
        for (String cell : cells) {
            String text = Objects.requireNonNullElse(cell, "");
            line.append(text.replace("\r", "").replace('\t', ' ').replace('\n', '\u0002'))
                    .append('\t');
        }
        suite.println(line);
    }

    private static String name(TestIdentifier test) {
        return test.getLegacyReportingName().equals(test.getDisplayName())
                ? test.getDisplayName()
                : test.getLegacyReportingName() + " " + test.getDisplayName();
    }

    private static String stack(TestExecutionResult result) {
        StringWriter text = new StringWriter();
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(text)));
        return text.toString();
    }

    /// What this process and those that it has waited for have used.
    private static long processorMillis() {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return system.getProcessCpuTime() / 1_000_000 + childrenMillis();
    }

    private static long childrenMillis() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) * TICK;
        } catch (IOException _) {
            return 0; // not Linux: its own time alone
        }
    }
}
