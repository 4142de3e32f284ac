package proglog.torture;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The results of a run. Immutable; its components are its JSON.
///
/// @param verdict `passed` or `FAILED`
/// @param seed reproduces the same schedule
/// @param engine the consensus engine
/// @param nodes number of nodes
/// @param began start time, to the second
/// @param seconds duration
/// @param machine processors and operating system
/// @param leftOut faults that are not possible on this machine, with the reason
/// @param faults results by kind of fault
/// @param recoveries the times of each recovery, in a run with partitions
/// @param operations number of operations by outcome, and other figures
/// @param records number of acknowledged records
/// @param terms number of terms in which appends were acknowledged
/// @param longestGapMillis longest period without an acknowledged append
/// @param violations broken promises
record TortureReport(
        String verdict,
        long seed,
        String engine,
        int nodes,
        Instant began,
        long seconds,
        String machine,
        List<String> leftOut,
        Map<String, Kind> faults,
        List<RecoveryTimes> recoveries,
        Map<String, Long> operations,
        long records,
        long terms,
        long longestGapMillis,
        List<Violation> violations) {

    /// The figure that says how busy the machine was.
    private static final String GRANTED = "granted time, % of the elapsed time";

    /// The results for one kind of fault. Immutable.
    ///
    /// @param count number of faults
    /// @param longestGapMillis longest period without an acknowledged append during one
    /// @param longestRecoveryMillis longest time from injection until all nodes had recovered
    /// @param longestHealingMillis the same from when its cause was gone
    record Kind(
            int count,
            long longestGapMillis,
            long longestRecoveryMillis,
            long longestHealingMillis) {

        private Kind and(Kind other) {
            return new Kind(
                    count + other.count,
                    Math.max(longestGapMillis, other.longestGapMillis),
                    Math.max(longestRecoveryMillis, other.longestRecoveryMillis),
                    Math.max(longestHealingMillis, other.longestHealingMillis));
        }
    }

    TortureReport {
        leftOut = List.copyOf(leftOut);
        recoveries = List.copyOf(recoveries);
        violations = List.copyOf(violations);
    }

    static TortureReport of(
            TortureSettings settings,
            Capabilities capabilities,
            Instant began,
            ClientContext context,
            List<FinishedFault> done,
            List<RecoveryTimes> recoveries,
            List<Violation> violations) {
        History history = context.history();
        Unavailability gaps = Unavailability.of(history.appends());
        return new TortureReport(
                verdictOf(violations),
                settings.seed(),
                settings.engine(),
                settings.nodes(),
                began.truncatedTo(ChronoUnit.SECONDS),
                Duration.ofNanos(history.now()).toSeconds(),
                describeMachine(),
                capabilities.lacks(),
                byKind(done, gaps),
                recoveries,
                operations(context),
                records(history.appends()),
                terms(history.appends()),
                gaps.longest().toMillis(),
                violations);
    }

    private static String describeMachine() {
        return "%s cores, %s %s, Java %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("os.arch"),
                        System.getProperty("java.version"));
    }

    private static Map<String, Kind> byKind(List<FinishedFault> done, Unavailability gaps) {
        Map<String, Kind> kinds = new TreeMap<>();
        for (FinishedFault one : done) {
            Kind kind =
                    new Kind(
                            1,
                            gaps.longest(one.start(), one.end()).toMillis(),
                            Duration.ofNanos(one.end() - one.start()).toMillis(),
                            Duration.ofNanos(one.end() - one.reverted()).toMillis());
            kinds.merge(one.fault().kind().words(), kind, Kind::and);
        }
        return kinds;
    }

    private static Map<String, Long> operations(ClientContext context) {
        History history = context.history();
        Map<String, Long> counts = new TreeMap<>(count(history.appends(), TortureReport::outcome));
        counts.putAll(count(history.reads(), TortureReport::answer));
        counts.put(
                "attempts to append",
                history.appends().stream().mapToLong(Operation.Append::attempts).sum());
        counts.put("records that readers got and compared", context.observed().compared());
        counts.put(GRANTED, 100 * context.patience().time().now() / history.now());
        counts.putAll(context.figures().all());
        return counts;
    }

    private static <T> Map<String, Long> count(List<T> all, Function<T, String> name) {
        return all.stream().collect(Collectors.groupingBy(name, Collectors.counting()));
    }

    private static String outcome(Operation.Append append) {
        return switch (append.outcome()) {
            case Operation.Outcome.Acknowledged _ -> "appends acknowledged";
            case Operation.Outcome.Unknown _ -> "appends unknown";
            case Operation.Outcome.Rejected _ -> "appends refused";
        };
    }

    private static String answer(Operation.Read read) {
        return switch (read.answer()) {
            case FOUND -> "linearizable reads found";
            case MISSING -> "linearizable reads missing";
            case DELETED -> "linearizable reads of deleted records";
            case NONE -> "linearizable reads without an answer";
        };
    }

    private static long records(List<Operation.Append> appends) {
        return appends.stream()
                .filter(append -> append.outcome() instanceof Operation.Outcome.Acknowledged)
                .mapToLong(Operation.Append::size)
                .sum();
    }

    private static long terms(List<Operation.Append> appends) {
        return appends.stream()
                .map(Operation.Append::outcome)
                .filter(Operation.Outcome.Acknowledged.class::isInstance)
                .map(Operation.Outcome.Acknowledged.class::cast)
                .flatMap(acknowledged -> acknowledged.leader().stream())
                .map(Operation.TermLeader::term)
                .distinct()
                .count();
    }

    boolean passed() {
        return violations.isEmpty();
    }

    private long grantedPercent() {
        return operations.getOrDefault(GRANTED, 100L);
    }

    /// This report, which also fails if its recoveries are clearly slower than those of `other`.
    TortureReport comparedWith(TortureReport other) {
        List<Violation> all = new ArrayList<>(violations);
        all.addAll(
                new Baseline(other.recoveries(), other.grantedPercent())
                        .violations(recoveries, grantedPercent()));
        return new TortureReport(
                verdictOf(all),
                seed,
                engine,
                nodes,
                began,
                seconds,
                machine,
                leftOut,
                faults,
                recoveries,
                operations,
                records,
                terms,
                longestGapMillis,
                all);
    }

    private static String verdictOf(List<Violation> violations) {
        return violations.isEmpty() ? "passed" : "FAILED";
    }
}
