package proglog.kafkasuites;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import proglog.kafkasuites.ExpectedFailures.Difference;
import proglog.kafkasuites.ExpectedFailures.Entry;
import proglog.kafkasuites.Result.Outcome;

/// Finds what makes a run fail. Each problem is one line.
record Verdict(ExpectedFailures expected) {

    /// The entries whose test is not among `all`, or whose row is not in the manual.
    List<String> ofList(List<TestMethod> all, Manual manual) {
        Set<String> methods = all.stream().map(TestMethod::name).collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        for (Entry entry : expected.entries()) {
            if (!methods.contains(entry.method())) {
                problems.add(entry.test() + " is listed, but no suite has such a test");
            }
            if (entry.reason() instanceof Difference(String row) && !manual.rows().contains(row)) {
                problems.add("the manual has no row '%s'".formatted(row));
            }
        }
        return problems.stream().distinct().toList();
    }

    Optional<String> of(Result result) {
        Optional<Entry> entry = expected.find(result.test());
        boolean isListed = entry.isPresent();
        String test = result.test();
        return switch (result.outcome()) {
            case BROKEN -> Optional.of(test + " is broken: " + result.detail());
            case FAILED ->
                    Optional.of(
                                    test
                                            + (isListed ? " failed at another line: " : " failed: ")
                                            + result.detail())
                            .filter(_ -> entry.filter(listed -> listed.explains(result)).isEmpty());
            case PASSED -> Optional.of(test + " is listed, but passed").filter(_ -> isListed);
            case SKIPPED ->
                    Optional.of(test + " is listed, but Kafka skips it").filter(_ -> isListed);
        };
    }

    /// The problems of a run of the `chosen` methods.
    List<String> ofRun(List<TestMethod> chosen, List<Result> results) {
        List<String> problems = new ArrayList<>();
        results.forEach(result -> of(result).ifPresent(problems::add));
        for (TestMethod method : chosen) {
            if (expected.isRun(method)) {
                problems.addAll(missing(method, results));
            }
        }
        for (String suite : chosen.stream().map(TestMethod::suite).distinct().toList()) {
            if (resultsOf(suite, chosen, results).stream()
                    .allMatch(result -> result.outcome() == Outcome.SKIPPED)) {
                problems.add("the suite %s ran no test".formatted(suite));
            }
        }
        return problems;
    }

    private List<String> missing(TestMethod method, List<Result> results) {
        List<String> ran =
                results.stream()
                        .map(Result::test)
                        .filter(test -> TestMethod.nameOf(test).equals(method.name()))
                        .toList();
        if (ran.isEmpty()) {
            return List.of(method.name() + " has no result");
        }
        return expected.entries().stream()
                .filter(entry -> entry.method().equals(method.name()))
                .filter(entry -> ran.stream().noneMatch(entry::covers))
                .map(entry -> entry.test() + " is listed, but its method has no such test")
                .toList();
    }

    static List<Result> resultsOf(String suite, List<TestMethod> methods, List<Result> results) {
        Set<String> names =
                methods.stream()
                        .filter(method -> method.suite().equals(suite))
                        .map(TestMethod::name)
                        .collect(Collectors.toSet());
        return results.stream()
                .filter(result -> names.contains(TestMethod.nameOf(result.test())))
                .toList();
    }
}
