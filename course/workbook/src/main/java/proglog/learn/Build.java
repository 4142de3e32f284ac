package proglog.learn;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import proglog.launcher.Checkout;
import proglog.launcher.Turn;

/// Has Maven build modules, and knows whether they are older than their sources.
///
/// @param out where the reader is told, since this takes minutes the first time
record Build(Path root, PrintStream out) {

    /// `classPath` on [ClassCopies].
    ClassPath copied(ClassPath classPath) {
        try (Turn _ = Turn.toBuild(root, out)) {
            return new ClassCopies(root).of(classPath);
        }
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
