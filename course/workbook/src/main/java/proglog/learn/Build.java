package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.launcher.Checkout;
import proglog.launcher.Turn;

/// Has Maven build the reference when it is not there or is older than its sources.
///
/// @param out where the reader is told, since this takes minutes the first time
record Build(Path root, PrintStream out) {

    private static final String OURS = "course/workbook";

    /// Makes sure that the tests of `chapter` can be run.
    void ensure(Chapter chapter) {
        try (Turn _ = Turn.toBuild(root, out)) {
            buildIfStale(chapter);
        }
    }

    /// `classPath` on [ClassCopies].
    ClassPath copied(ClassPath classPath) {
        try (Turn _ = Turn.toBuild(root, out)) {
            return new ClassCopies(root).of(classPath);
        }
    }

    private void buildIfStale(Chapter chapter) {
        if (!chapter.isModule()) {
            throw new StuckException(
                    chapter.name() + " has no tasks, only stages for the project of ./learn new");
        }
        Path tools = root.resolve(OURS);
        Path folder = chapter.folder();
        if (isFresh(folder) && isFresh(tools)) {
            return;
        }
        boolean isFirst = !ClassPath.isThere(folder) || !ClassPath.isThere(tools);
        out.printf(
                "building the reference of %s %s%n",
                chapter.name(),
                isFirst ? "once; this takes a few minutes ..." : "again: its sources changed ...");
        run(List.of(chapter.name(), OURS), "the reference does not build");
    }

    /// Has Maven build `modules` and what they need.
    void run(List<String> modules, String failure) {
        new Maven(root, out).build(modules, failure);
    }

    boolean isFresh(Path module) {
        if (!ClassPath.isThere(module) || !Files.exists(module.resolve("target/built"))) {
            return false;
        }
        return modules(module).stream().allMatch(this::isBuilt);
    }

    private List<Path> modules(Path module) {
        List<Path> modules = new ArrayList<>(List.of(module));
        for (Path entry : ClassPath.of(module).folders()) {
            if (entry.startsWith(root)) {
                modules.add(entry.resolve("../..").normalize()); // from its target/classes
            }
        }
        return modules.stream().distinct().toList();
    }

    boolean isBuilt(Path module) {
        return new Checkout(root).hasBuiltOwn(Chapter.name(root, module), "src");
    }
}
