package proglog.learn;

import java.io.PrintStream;
import java.util.List;

/// `./learn prove 3`: that a chapter's stages and tasks can be trusted. For their authors.
record ProveCommand(Course course, PrintStream out) {

    int run(List<String> chapters) {
        if (chapters.size() == 1 && Stage.ID.matcher(chapters.getFirst()).matches()) {
            Stage stage = Stage.called(course, chapters.getFirst());
            return stages(stage.chapter(), List.of(stage)) ? 0 : 1;
        }
        if (chapters.size() == 1 && chapters.getFirst().contains(".")) {
            return task(course.exercise(chapters.getFirst())) ? 0 : 1;
        }
        List<Chapter> asked =
                chapters.isEmpty()
                        ? course.chapters()
                        : chapters.stream().map(course::chapter).toList();
        boolean isProven = true;
        for (Chapter chapter : asked) {
            List<Stage> stages = chapter.stages();
            isProven &= stages.isEmpty() || stages(chapter, stages);
            new Build(course.root(), out).ensure(chapter);
            List<String> problems = Proof.of(course.root(), chapter.number());
            problems.forEach(out::println);
            out.printf(
                    "%s: %s tasks, %s mutants, %s%n",
                    chapter.name(),
                    chapter.exercises().size(),
                    Mutant.of(chapter).size(),
                    problems.isEmpty() ? "proven" : problems.size() + " problems");
            isProven &= problems.isEmpty();
        }
        return isProven ? 0 : 1;
    }

    private boolean task(Exercise exercise) {
        new Build(course.root(), out).ensure(exercise.chapter());
        List<String> problems =
                Proof.of(course.root(), exercise.chapter(), exercise.task()::equals);
        problems.forEach(out::println);
        out.printf("%s: %s%n", exercise.name(), verdict(problems));
        return problems.isEmpty();
    }

    private boolean stages(Chapter chapter, List<Stage> stages) {
        List<String> problems =
                StageProof.of(course, CourseLibrary.build(course.root(), out), stages, true);
        problems.forEach(out::println);
        out.printf(
                "%s: %s stages, %s mistakes, %s%n",
                chapter.name(),
                stages.size(),
                stages.stream().mapToInt(stage -> Mistake.of(course.root(), stage).size()).sum(),
                verdict(problems));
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
