package proglog.learn;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Compiled trials of one chapter's stages, which are ready to run. Immutable.
///
/// @param below the course, and the answers of the earlier chapters
/// @param found the problems that were found without a run
record ProofPlan(
        CourseLibrary library, ClassPath below, List<String> found, List<Expectation> expected) {

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration LONGEST_STALL = Duration.ofSeconds(30);
    // A thread runs one JVM at a time, and its number gives that JVM a range of ports of its own.
    private static final AtomicInteger threads = new AtomicInteger();
    private static final ThreadLocal<String> jvmNumber =
            ThreadLocal.withInitial(() -> "-Dproglog.ports.share=" + threads.getAndIncrement());

    /// Runs the trials, and returns all problems.
    List<String> run() {
        List<String> problems = new ArrayList<>(found);
        List<Expectation> others = new ArrayList<>();
        for (Expectation one : expected) {
            if (one.verdict() == Expectation.Verdict.STALLED) { // its threads stay in their JVM
                problems.addAll(run(List.of(one), LONGEST_STALL));
            } else {
                others.add(one);
            }
        }
        problems.addAll(run(others, PATIENCE));
        return problems.stream().distinct().toList();
    }

    private List<String> run(List<Expectation> some, Duration patience) {
        if (some.isEmpty()) {
            return List.of();
        }
        Stage first = some.getFirst().stage();
        Path notes = first.chapter().folder().resolve(StageProof.TARGET, "run-" + first.id());
        TestProcess.Outcome outcome =
                TestProcess.ofStages(library, notes, below, notes, patience)
                        .run(some.stream().map(one -> one.trial().with(jvmNumber.get())).toList());
        List<String> problems = new ArrayList<>();
        outcome.hung().ifPresent(test -> problems.add("%s did not end".formatted(test)));
        some.forEach(one -> one.problem(outcome).ifPresent(problems::add));
        return List.copyOf(problems);
    }
}
