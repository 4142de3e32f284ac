package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
        run(chapter.name() + "," + OURS, "the reference does not build");
    }

    /// Has Maven build `modules` and what they need.
    void run(String modules, String failure) {
        try (Turn _ = Turn.toBuild(root, out)) {
            markFreshModules();
            new Maven(root, out)
                    .run(
                            failure,
                            List.of(
                                    "-DskipTests",
                                    "-Derrorprone.skip",
                                    "-Dfresh.skip",
                                    "-pl",
                                    modules,
                                    "-am",
                                    "package"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // As in ./proglog: Maven leaves the modules before the first stale one alone, so a cluster that
    // runs keeps its jars.
    private void markFreshModules() throws IOException {
        List<Path> sources = new ArrayList<>(List.of(root.resolve("pom.xml")));
        boolean isFresh = true;
        for (String module :
                Module.names(root).takeWhile(name -> !name.contains("client")).toList()) {
            sources.addAll(List.of(root.resolve(module, "pom.xml"), root.resolve(module, "src")));
            Path built = root.resolve(module, "target/built");
            isFresh &= Files.exists(built);
            for (Path source : sources) {
                isFresh =
                        isFresh
                                && !(Files.exists(source)
                                        && holdsNewer(source, Files.getLastModifiedTime(built)));
            }
            if (isFresh) {
                Files.writeString(built.resolveSibling("fresh"), "");
            } else {
                Files.deleteIfExists(built.resolveSibling("fresh"));
            }
        }
    }

    // Maven leaves target/built behind, dated when that build began.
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
        try {
            Path built = module.resolve("target/built");
            if (!Files.exists(built)) {
                return false;
            }
            FileTime since = Files.getLastModifiedTime(built);
            return !isNewer(root.resolve("pom.xml"), since)
                    && !isNewer(module.resolve("pom.xml"), since)
                    && !holdsNewer(module.resolve("src"), since);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean holdsNewer(Path folder, FileTime since) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (Files.isRegularFile(file) && isNewer(file, since)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isNewer(Path file, FileTime since) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(since) > 0;
    }
}
