package proglog.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// How long classes of tests took: kept for the next run, which begins with the longest, and
/// printed on request. Immutable.
record Times(List<ClassResult> results) {

    private static final int SLOWEST = 30;

    /// What earlier runs have left, by class.
    static Map<String, Duration> read(Path file) throws IOException {
        Map<String, Duration> times = new HashMap<>();
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                int tab = line.indexOf('\t');
                times.put(
                        line.substring(0, tab),
                        Duration.ofMillis(Long.parseLong(line.substring(tab + 1))));
            }
        }
        return times;
    }

    /// Adds these to what is there.
    void write(Path file) throws IOException {
        Map<String, Duration> times = read(file);
        results.forEach(result -> times.put(result.test().name(), result.elapsed()));
        Files.createDirectories(file.getParent());
        Files.write(
                file,
                times.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(entry -> entry.getKey() + "\t" + entry.getValue().toMillis())
                        .toList());
    }

    /// A table by module, and one of the slowest classes.
    String tables() {
        Map<String, List<ClassResult>> modules = new LinkedHashMap<>();
        results.stream()
                .sorted(Comparator.comparing(result -> result.test().module().path()))
                .forEach(result ->
                        modules.merge(
                                result.test().module().path(),
                                List.of(result),
                                (all, one) -> Stream.concat(all.stream(), one.stream()).toList()));
        StringBuilder text = new StringBuilder();
        text.append(head("module"));
        modules.forEach((name, all) -> text.append(row(name, all)));
        text.append(row("all", results));
        text.append('\n').append(head("class"));
        results.stream()
                .sorted(Comparator.comparing(ClassResult::elapsed).reversed())
                .limit(SLOWEST)
                .forEach(result ->
                        text.append(
                                row(
                                        result.test().module().shortName()
                                                + " "
                                                + result.test().simpleName(),
                                        List.of(result))));
        return text.toString();
    }

    private static String head(String of) {
        return "%-50s %8s %10s %12s%n".formatted(of, "tests", "elapsed s", "processor s");
    }

    private static String row(String name, List<ClassResult> results) {
        return String.format(
                Locale.ROOT,
                "%-50s %8d %10.1f %12.1f%n",
                name,
                results.stream().mapToInt(ClassResult::passed).sum(),
                seconds(results.stream().map(ClassResult::elapsed).toList()),
                seconds(results.stream().map(ClassResult::processor).toList()));
    }

    private static double seconds(List<Duration> times) {
        return times.stream().mapToLong(Duration::toMillis).sum() / 1e3;
    }
}
