package proglog.suite;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Says how far the tests are, and at once what failed and why. For many threads.
final class Reporter {

    private static final int FIRST_LINES = 6;
    private static final int LAST_LINES = 60;

    private final PrintStream out;
    private final boolean isTerminal;
    private final int classes;
    private final Map<Module, Integer> left = new HashMap<>();
    private final List<ClassResult> results = new ArrayList<>();
    private final List<TestClass> running = new ArrayList<>();
    private final long begin = System.nanoTime();

    Reporter(PrintStream out, boolean isTerminal, List<TestClass> tests) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.classes = tests.size();
        tests.forEach(test -> left.merge(test.module(), 1, Integer::sum));
    }

    synchronized void begins(TestClass test) {
        running.add(test);
        if (isTerminal) {
            out.print("\r\033[K" + progress(List.of(test)));
            out.flush();
        }
    }

    /// Says how far the tests are, and which classes run. It is called now and then, so that a long
    /// class is not taken for a hanging run, and output that is no terminal shows progress too.
    synchronized void tick() {
        if (running.isEmpty()) {
            return;
        }
        if (isTerminal) {
            out.print("\r\033[K" + progress(List.of(running.getLast())));
            out.flush();
        } else {
            out.println(progress(running));
        }
    }

    private String progress(List<TestClass> tests) {
        return String.format(
                Locale.ROOT,
                "%s  %d of %d classes, %d tests passed, %d failed: %s",
                clock(Duration.ofNanos(System.nanoTime() - begin)),
                results.size(),
                classes,
                passed(results),
                failed(results),
                tests.stream()
                        .map(test -> test.module().shortName() + " " + test.simpleName())
                        .collect(Collectors.joining(", ")));
    }

    synchronized void ended(ClassResult result) {
        running.remove(result.test());
        results.add(result);
        for (ClassResult.Failure failure : result.failures()) {
            tell(result.test(), failure);
        }
        Module module = result.test().module();
        if (left.merge(module, -1, Integer::sum) == 0) {
            List<ClassResult> all = of(module);
            line(
                    String.format(
                            Locale.ROOT,
                            "%-12s %5d passed%s%s",
                            module.shortName(),
                            passed(all),
                            counted(", %d failed", failed(all)),
                            counted(", %d skipped", skipped(all))));
        }
    }

    private static String counted(String text, int count) {
        return count == 0 ? "" : String.format(Locale.ROOT, text, count);
    }

    private void tell(TestClass test, ClassResult.Failure failure) {
        line("");
        line("FAILED %s.%s".formatted(test.simpleName(), failure.test()));
        line(failure.reason().strip().indent(2).stripTrailing());
        Path printed = WorkerProcess.printed(test);
        List<String> lines = failure.printed(read(printed));
        if (!lines.isEmpty()) {
            line(
                    "  the end of what it printed; that of the whole class is in %s:"
                            .formatted(printed));
            lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                    .forEach(one -> line("  | " + one));
        }
        line(
                "  again: ./proglog test %s%s%s"
                        .formatted(
                                test.tags().contains(TestClass.EXTERNAL) ? "--all " : "",
                                test.isSlow() ? "--slow " : "",
                                test.simpleName()));
        line("");
    }

    private static List<String> read(Path file) {
        try {
            return Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void line(String text) {
        out.println(isTerminal ? "\r\033[K" + text : text);
    }

    /// The totals, last of all; before them, why tests were skipped and which ones failed.
    ///
    /// @return whether all passed
    synchronized boolean sum() {
        TreeSet<String> reasons = new TreeSet<>();
        results.forEach(result -> reasons.addAll(result.skipped()));
        reasons.forEach(reason -> line("skipped: " + reason.replaceFirst("^skipped: ", "")));
        results.forEach(this::listFailures);
        line("in %s:".formatted(clock(Duration.ofNanos(System.nanoTime() - begin))));
        line(
                String.format(
                        Locale.ROOT,
                        "%d passed, %d failed, %d skipped",
                        passed(results),
                        failed(results),
                        skipped(results)));
        return failed(results) == 0;
    }

    private void listFailures(ClassResult result) {
        for (ClassResult.Failure failure : result.failures()) {
            line("failed: %s.%s".formatted(result.test().simpleName(), failure.test()));
            failure.reason().strip().lines().limit(FIRST_LINES).forEach(one -> line("  " + one));
        }
    }

    synchronized List<ClassResult> results() {
        return List.copyOf(results);
    }

    private List<ClassResult> of(Module module) {
        return results.stream().filter(result -> result.test().module().equals(module)).toList();
    }

    private static int passed(List<ClassResult> results) {
        return results.stream().mapToInt(ClassResult::passed).sum();
    }

    private static int failed(List<ClassResult> results) {
        return results.stream().mapToInt(result -> result.failures().size()).sum();
    }

    private static int skipped(List<ClassResult> results) {
        return results.stream().mapToInt(result -> result.skipped().size()).sum();
    }

    private static String clock(Duration time) {
        return String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }
}
