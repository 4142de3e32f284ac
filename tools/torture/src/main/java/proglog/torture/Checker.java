package proglog.torture;

import java.util.ArrayList;
import java.util.List;

/// Checks that the cluster kept its promises, using the history of all clients and the final logs
/// of all nodes.
final class Checker {

    /// The most violations reported for one promise.
    private static final int MAX_REPORTED = 10;

    private final List<Violation> found = new ArrayList<>();

    private Checker() {}

    /// All violations; empty if there are none.
    static List<Violation> check(Evidence evidence) {
        Checker checker = new Checker();
        checker.found.addAll(checkReaders(evidence.differences()));
        checker.report("every node has the whole log", LogChecks.lengths(evidence));
        checker.report("a record that was read stays", LogChecks.unread(evidence));
        checker.report("append times never go back", LogChecks.times(evidence.log()));
        AppendChecks appendChecks = AppendChecks.of(evidence);
        checker.report("no acknowledged record is lost", appendChecks.lost());
        checker.report("no record that no client sent", appendChecks.invented());
        checker.report("no append is stored twice", appendChecks.repeated());
        checker.report("a batch is stored whole or not at all", appendChecks.torn());
        checker.report("a rejected append is not stored", appendChecks.rejectedButStored());
        checker.report(
                "an append that starts after another was acknowledged comes later",
                OrderChecks.broken(evidence));
        checker.report("no linearizable read is stale", OrderChecks.stale(evidence));
        checker.report("at most one leader per term", LogChecks.termsWithTwoLeaders(evidence));
        return List.copyOf(checker.found);
    }

    /// The violations that need no final log: `differences` between what readers got.
    static List<Violation> checkReaders(List<String> differences) {
        Checker checker = new Checker();
        checker.report("all nodes have the same record at the same offset", differences);
        return List.copyOf(checker.found);
    }

    private void report(String promise, List<String> violations) {
        violations.stream()
                .limit(MAX_REPORTED)
                .forEach(one -> found.add(new Violation(promise, one)));
        if (violations.size() > MAX_REPORTED) {
            found.add(
                    new Violation(
                            promise, "and %s more".formatted(violations.size() - MAX_REPORTED)));
        }
    }
}
