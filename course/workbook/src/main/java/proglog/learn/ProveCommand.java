package proglog.learn;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// `./learn prove 3`: that stages can be trusted. For their authors.
///
/// This thread compiles one stage after the other. Each stage's trials then run in a JVM of their
/// own, so that the threads which a mistake leaves behind slow no other stage. A stage's verdict is
/// printed as soon as it is known.
final class ProveCommand {

    private static final String ONLY_ANSWERS = "--answers";
    private static final String STALL = "-stall";

    private final Course course;
    private final PrintStream out;
    private final List<Stage> stages = new ArrayList<>();
    private final List<Stage> stalls = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> verdicts = new ArrayList<>();

    ProveCommand(Course course, PrintStream out) {
        this.course = course;
        this.out = out;
    }

    /// Proves the chapters, stages and mistakes that `words` name, or else everything.
    int run(List<String> words) {
        boolean onlyAnswers = words.contains(ONLY_ANSWERS);
        List<String> names = words.stream().filter(word -> !word.equals(ONLY_ANSWERS)).toList();
        names.forEach(this::select);
        if (names.isEmpty()) {
            stages.addAll(course.stages());
        }
        try (ExecutorService jvms =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            course.chapters().forEach(chapter -> proveStages(chapter, onlyAnswers, jvms));
        }
        long proven = verdicts.stream().filter(CompletableFuture::join).count();
        if (verdicts.size() > 1) {
            out.printf("%s of %s are proven%n", proven, verdicts.size());
        }
        return proven == verdicts.size() ? 0 : 1;
    }

    private void select(String name) {
        String code = name.split("-", 2)[0];
        if (name.equals(code + STALL)) {
            stalls.add(Stage.called(course, code));
        } else if (!code.equals(name) && Stage.ID.matcher(code).matches()) {
            String mistake = name.replace(".txt", "");
            mistakes.add(mistake);
            if (selected(Stage.called(course, code)).stream()
                    .noneMatch(one -> one.name().equals(mistake))) {
                throw new StuckException("%s has no mistake %s".formatted(Mistake.FOLDER, name));
            }
        } else if (Stage.ID.matcher(name).matches() || StageNames.isName(name)) {
            stages.add(Stage.called(course, name));
        } else {
            stages.addAll(course.chapter(name).stages());
        }
    }

    private List<Mistake> selected(Stage stage) {
        return Mistake.of(course.root(), stage).stream()
                .filter(one -> stages.contains(stage) || mistakes.contains(one.name()))
                .toList();
    }

    private void proveStages(Chapter chapter, boolean onlyAnswers, ExecutorService jvms) {
        List<Stage> asked =
                chapter.stages().stream()
                        .filter(stage ->
                                stages.contains(stage)
                                        || stalls.contains(stage)
                                        || !selected(stage).isEmpty())
                        .toList();
        if (asked.isEmpty()) {
            return;
        }
        CourseLibrary library = CourseLibrary.build(course.root(), out);
        try (ProjectCompiler compiler = StageProof.compiler(library, chapter)) {
            StageProof proof = new StageProof(course, compiler, chapter, true);
            for (Stage stage : asked) {
                String what = selected(stage).size() + " mistakes";
                if (!stages.contains(stage)) {
                    if (stalls.contains(stage)) {
                        proof.planStall(stage);
                        what += " and a starter that blocks";
                    }
                    proof.planMistakes(stage, selected(stage));
                } else if (onlyAnswers) {
                    proof.planAnswers(stage);
                    what = "the right answers";
                } else {
                    proof.plan(stage);
                }
                submit("%s: %s,".formatted(stage.name(), what), proof.takePlan()::run, jvms);
            }
        }
    }

    private void submit(String title, Supplier<List<String>> proof, ExecutorService jvms) {
        verdicts.add(
                CompletableFuture.supplyAsync(proof, jvms)
                        .exceptionally(failure -> List.of(String.valueOf(failure.getCause())))
                        .thenApply(problems -> report(title, problems)));
    }

    private synchronized boolean report(String title, List<String> problems) {
        problems.forEach(out::println);
        out.println(title + " " + verdict(problems));
        return problems.isEmpty();
    }

    private static String verdict(List<String> problems) {
        long faults =
                problems.stream().filter(one -> !one.startsWith(StageProof.UNCHECKED)).count();
        if (problems.isEmpty()) {
            return "proven";
        }
        return faults > 0 ? faults + " problems" : "not proven: this machine cannot run all checks";
    }
}
