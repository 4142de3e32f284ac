package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Compiles a project for some stages of one chapter, so that no other stage blocks them: the
/// starter stands in for a stage that does not compile and that they do not need.
record StageCompilation(
        Project project, ProjectCompiler compiler, List<Stage> stages, PrintStream out) {

    /// The folders of the classes.
    List<Path> compile() {
        ProjectFiles files = project.files();
        ClassPath below = compiler.library().classPath();
        if (compiler.hasCompiled(files, below)) {
            return compiler.compile(files, below);
        }
        Predicate<String> isLater = project.answers().isAfter(stages.getFirst().chapter());
        try {
            return compiler.compile(files.named(isLater.negate()), below);
        } catch (NotCompiledException _) { // the reader's code may use a class of a later chapter
            return compileAll(files);
        }
    }

    private List<Path> compileAll(ProjectFiles files) {
        try {
            return compiler.compile(files, compiler.library().classPath());
        } catch (NotCompiledException failure) {
            Stage broken = unneeded(failure.file()).orElseThrow(() -> failure);
            Predicate<String> isBroken = project.answers().isWrittenIn(broken);
            ProjectFiles others =
                    files.replacing(isBroken, project.answers().starter().named(isBroken));
            if (others.equals(files)) {
                throw failure;
            }
            out.printf(
                    "left out: %s, which is not needed here; %s%n",
                    broken.name(), failure.getMessage());
            return compileAll(others);
        }
    }

    // The first stage that is written in `file`, unless one of those is needed.
    private Optional<Stage> unneeded(String file) {
        List<Stage> writers =
                project.stages().stream()
                        .filter(stage -> project.answers().isWrittenIn(stage).test(file))
                        .toList();
        boolean isNeeded =
                project.route().map().withNeeds(stages).stream().anyMatch(writers::contains);
        return isNeeded ? Optional.empty() : writers.stream().findFirst();
    }
}
