package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Builds what a reader's project stands on, several times quicker than Maven: only main code, all
/// modules at once, on all processors. Maven just fetches the libraries. For one thread only.
///
/// A module that Maven has built is taken as it is. The others go into `target/course/classes`.
final class LibraryBuild {

    private static final int MOST_THREADS = 4;
    // Generated code compiles about so many times quicker than other code of its length.
    private static final int GENERATED = 4;
    private static final String RUNNER = "course/workbook/src/main/java/proglog/learn/runner";
    // This engine compiles the messages of SOFAJRaft again; its POM says why.
    private static final String JRAFT = "ch08-engine-jraft";

    private final Path root;
    private final PrintStream out;
    private final Path target;
    private final List<Module> modules;
    private final List<Module> ofMaven = new ArrayList<>();
    private final List<Module> others = new ArrayList<>();

    LibraryBuild(Path root, PrintStream out) {
        this.root = root;
        this.out = out;
        this.target = root.resolve("target/course");
        this.modules = Module.withNeeds(root, CourseLibrary.MODULE);
        for (Module module : modules) {
            boolean isBuilt =
                    ofMaven.containsAll(module.needs(modules))
                            && new Build(root, out).isBuilt(root.resolve(module.name()));
            (isBuilt ? ofMaven : others).add(module);
        }
    }

    /// The library, which is built if it is missing or older than its sources.
    CourseLibrary library() {
        List<Path> inputs = new ArrayList<>(paths(ofMaven, "target/built"));
        Path workbook = root.resolve("course/workbook");
        if (others.isEmpty() && new Build(root, out).isFresh(workbook)) {
            ClassPath resolved = ClassPath.built(root.resolve(CourseLibrary.MODULE));
            return library(
                    List.of(), resolved, ClassPath.of(workbook), Folders.stamp(inputs), false);
        }
        inputs.addAll(List.of(root.resolve("pom.xml"), root.resolve(RUNNER)));
        inputs.addAll(paths(others, "pom.xml"));
        inputs.addAll(paths(others, "src/main"));
        try {
            return built(Folders.stamp(inputs));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> paths(List<Module> some, String name) {
        return some.stream().map(module -> root.resolve(module.name(), name)).toList();
    }

    private CourseLibrary library(
            List<Path> own, ClassPath resolved, ClassPath runner, String stamp, boolean isNew) {
        List<Path> jars =
                resolved.entries().stream()
                        .filter(entry -> entry.toString().matches(".*(?<!-sources)\\.jar"))
                        .filter(jar -> !jar.resolveSibling("").endsWith("target"))
                        .toList();
        ClassPath classes = new ClassPath(paths(ofMaven, "target/classes").reversed()).behind(own);
        return new CourseLibrary(root, classes.entries(), jars, runner, stamp, isNew);
    }

    private CourseLibrary built(String stamp) throws IOException {
        Path classes = target.resolve("classes");
        Path done = target.resolve("built");
        boolean isNew = !Files.exists(done) || !Files.readString(done).equals(stamp);
        if (isNew && !others.isEmpty()) {
            out.printf(
                    "building the course: %s of its %s modules ...%n",
                    others.size(), modules.size());
            out.flush();
        }
        ClassPath resolved = new Maven(root, out).resolve(dependencies(), target);
        ClassPath runner = new ClassPath(List.of(classes));
        if (isNew) {
            Files.deleteIfExists(done);
            CourseLibrary below = library(List.of(), resolved, runner, stamp, true);
            compile(generated(below, resolved), below.classPath(), Folders.emptied(classes));
            paths(others, "src/main/resources").forEach(folder -> Folders.copy(folder, classes));
            Files.writeString(done, stamp);
        }
        return library(List.of(classes), resolved, runner, stamp, isNew);
    }

    // One element for each library. Where modules differ, the longest has the exclusions.
    private List<String> dependencies() {
        Map<String, String> elements = new TreeMap<>();
        for (Module module : modules) {
            for (String element : module.libraries()) {
                elements.merge(
                        Module.element(element, "groupId") + Module.element(element, "artifactId"),
                        element.replace("<scope>runtime</scope>", ""),
                        (one, other) -> one.length() < other.length() ? other : one);
            }
        }
        List<String> all = new ArrayList<>(elements.values());
        all.addAll(Protoc.dependencies());
        all.add(
                Maven.dependency(
                        "com.alipay.sofa",
                        "jraft-core",
                        "${jraft.version}",
                        "<classifier>sources</classifier>"));
        return all;
    }

    private ProjectFiles generated(CourseLibrary library, ClassPath resolved) {
        ProjectFiles all = ProjectFiles.NONE;
        ProjectFiles imported = ProjectFiles.NONE;
        for (Module module : modules) {
            if (others.contains(module)) {
                ProjectFiles protos =
                        module.artifact().equals(JRAFT) ? protosOfJRaft(resolved) : protos(module);
                all =
                        all.with(
                                new Protoc(library)
                                        .generate(protos, imported, target.resolve("protoc")));
            }
            imported = imported.with(protos(module));
        }
        return all;
    }

    // Each thread compiles a share of the files, and reads in the others' what its own refer to.
    private void compile(ProjectFiles generated, ClassPath below, Path classes) {
        Path written = generated.writeTo(Folders.emptied(target.resolve("sources")));
        List<Path> folders = new ArrayList<>(List.of(written.resolve(Protoc.FOLDER)));
        folders.add(root.resolve("course/workbook/src/main/java"));
        SequencedMap<String, String> texts = new LinkedHashMap<>(generated.texts());
        for (Path sources : paths(others, "src/main/java")) {
            folders.add(sources);
            texts.putAll(ProjectFiles.read(sources, Chapter.name(root, sources) + "/").texts());
        }
        texts.putAll(ProjectFiles.read(root.resolve(RUNNER), RUNNER + "/").texts());
        texts.keySet()
                .removeIf(name -> name.endsWith("package-info.java")); // modules share packages
        shares(texts).parallelStream()
                .map(share -> {
                    try (Compilation compilation = Compilation.on(below)) {
                        return compilation.reading(folders).compile(share, classes);
                    }
                })
                .toList()
                .forEach(error ->
                        error.ifPresent(first -> {
                            throw new StuckException(
                                    "the course does not build: " + first.inOneLine());
                        }));
    }

    // Neighbours stay together, since they refer to the same classes.
    private static List<Map<String, String>> shares(SequencedMap<String, String> texts) {
        int threads = Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors());
        long each = texts.entrySet().stream().mapToLong(LibraryBuild::work).sum() / threads + 1;
        Map<Long, Map<String, String>> shares = new TreeMap<>();
        long before = 0;
        for (Map.Entry<String, String> file : texts.entrySet()) {
            shares.computeIfAbsent(before / each, _ -> new TreeMap<>())
                    .put(file.getKey(), file.getValue());
            before += work(file);
        }
        return List.copyOf(shares.values());
    }

    private static long work(Map.Entry<String, String> file) {
        return file.getValue().length() / (file.getKey().startsWith(Protoc.FOLDER) ? GENERATED : 1);
    }

    private ProjectFiles protos(Module module) {
        return ProjectFiles.read(
                root.resolve(module.name(), ProjectFiles.PROTO), ProjectFiles.PROTO);
    }

    private static ProjectFiles protosOfJRaft(ClassPath resolved) {
        Path jar =
                resolved.entries().stream()
                        .filter(entry -> entry.toString().endsWith("-sources.jar"))
                        .findFirst()
                        .orElseThrow();
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            ProjectFiles protos = ProjectFiles.NONE;
            for (Path file : Folders.list(zip.getPath("/"))) {
                if (file.toString().endsWith(".proto")) {
                    protos =
                            protos.with(
                                    ProjectFiles.PROTO + file.getFileName(), Chapter.read(file));
                }
            }
            return protos;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
