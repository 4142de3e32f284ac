package proglog.learn;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Compiled trials of one chapter's stages, which are ready to run. Immutable.
///
/// @param below the course, and the answers of the earlier chapters
/// @param found the problems that were found without a run
record ProofPlan(
        CourseLibrary library, ClassPath below, List<String> found, List<Expectation> expected) {

    private static final Duration PATIENCE = Duration.ofMinutes(30);

    /// Runs the trials, and returns all problems.
    List<String> run() {
        List<String> problems = new ArrayList<>(found);
        problems.addAll(run(false));
        problems.addAll(run(true));
        return problems.stream().distinct().toList();
    }

    // A variant of guided Raft needs the chapter's classes loaded anew, which the runner does for
    // the chapter that it runs in.
    private List<String> run(boolean ofGuidedRaft) {
        List<Expectation> some =
                expected.stream()
                        .filter(one -> one.stage().isOfGuidedRaft() == ofGuidedRaft)
                        .toList();
        if (some.isEmpty()) {
            return List.of();
        }
        Stage first = some.getFirst().stage();
        Path chapter = first.chapter().folder();
        Path notes = chapter.resolve(StageProof.TARGET, "run-" + first.id());
        TestProcess.Outcome outcome =
                TestProcess.ofStages(
                                library, ofGuidedRaft ? chapter : notes, below, notes, PATIENCE)
                        .run(some.stream().map(Expectation::trial).toList());
        List<String> problems = new ArrayList<>();
        outcome.hung().ifPresent(test -> problems.add("%s did not end".formatted(test)));
        some.forEach(one -> one.problem(outcome).ifPresent(problems::add));
        return problems;
    }
}
