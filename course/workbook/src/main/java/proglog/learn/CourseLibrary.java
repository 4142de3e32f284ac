package proglog.learn;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import proglog.launcher.HeldFiles;
import proglog.launcher.Turn;

/// The one dependency of a reader's project: the module `course/stages` and all that it needs.
/// Immutable.
///
/// For Maven and IDEs, [#install] puts our classes into the local Maven repository, with a POM that
/// names the same libraries in the same order. They get a group of their own, so that they replace
/// nothing that was released.
///
/// @param classes the folders of our modules' classes
/// @param jars the libraries
/// @param runner what runs the tests of a trial
/// @param stamp changes when a class does
/// @param isNew whether this process has built some of it
record CourseLibrary(
        Path root,
        List<Path> classes,
        List<Path> jars,
        ClassPath runner,
        String stamp,
        boolean isNew) {

    /// The module, from the root.
    static final String MODULE = "course/stages";

    private static final String GROUP = "dev.proglog.course";
    private static final String ARTIFACT = "course";
    private static final String VERSION = "1";
    private static final String ALONE =
            "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>";

    /// Builds what is missing or older than its sources, and says so on `out`.
    static CourseLibrary build(Path root, PrintStream out) {
        try (Turn _ = Turn.toBuild(root, out)) {
            return new LibraryBuild(root, out).library();
        }
    }

    /// The same on [ClassCopies], for programs that may run beside a later build.
    static CourseLibrary copied(Path root, PrintStream out) {
        try (Turn _ = Turn.toBuild(root, out)) {
            CourseLibrary built = build(root, out);
            ClassCopies copies = new ClassCopies(root);
            return new CourseLibrary(
                    root,
                    copies.of(new ClassPath(built.classes)).entries(),
                    built.jars,
                    copies.of(built.runner),
                    built.stamp,
                    built.isNew);
        }
    }

    Path folder() {
        return root.resolve(MODULE);
    }

    /// Ours come first: the engine jraft replaces classes of a library.
    ClassPath classPath() {
        return new ClassPath(jars).behind(classes);
    }

    /// The same with the libraries that Maven has resolved for a reader's project.
    CourseLibrary with(ClassPath resolved) {
        List<Path> others =
                resolved.entries().stream().filter(jar -> !jar.startsWith(installed())).toList();
        return new CourseLibrary(root, classes, others, runner, stamp + others.hashCode(), isNew);
    }

    /// The local Maven repository, which the build has taken protobuf from.
    Path repository() {
        return jars.stream()
                .filter(jar -> String.valueOf(jar.getFileName()).matches("protobuf-java-\\d.*"))
                .findFirst()
                .orElseThrow(() -> new StuckException(MODULE + " was built without protobuf"))
                .resolve("../../../../../..") // com/google/protobuf/name/version/jar
                .normalize();
    }

    private Path installed() {
        return repository().resolve(GROUP.replace('.', '/'));
    }

    /// Brings the copy in the local Maven repository up to date. If another program holds the old
    /// copy open, that copy stays: the checks of `./learn` do not use it.
    void install(PrintStream out) {
        Path repository = repository();
        Path folder = installed().resolve(ARTIFACT, VERSION);
        String base = ARTIFACT + "-" + VERSION;
        List<String> dependencies =
                jars.stream().map(one -> dependency(repository.relativize(one))).toList();
        try {
            write(
                    folder.resolve(base + ".pom"),
                    pom(dependencies).getBytes(StandardCharsets.UTF_8));
            Path jar = folder.resolve(base + ".jar");
            byte[] content = zipped(classes, "");
            if (!has(jar, content)) {
                // So that a debugger can step into the checks.
                List<Path> sources =
                        Module.withNeeds(root, MODULE).stream()
                                .map(module -> root.resolve(module.name(), "src/main/java"))
                                .toList();
                write(folder.resolve(base + "-sources.jar"), zipped(sources, ".java"));
                write(
                        jar,
                        content); // last, so that the next call completes what this one could not
            }
        } catch (HeldFiles.StillHeldException e) {
            out.printf(
                    "Maven and your IDE still have the earlier checks: %s%n"
                            + "  close your IDE, and run ./learn update%n",
                    e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // io/netty/netty-buffer/4.2/netty-buffer-4.2[-classifier].jar
    private static String dependency(Path jar) {
        List<String> names = new ArrayList<>();
        jar.forEach(name -> names.add(name.toString()));
        String file = names.removeLast();
        String version = names.removeLast();
        String artifact = names.removeLast();
        String classifier =
                file.substring((artifact + "-" + version).length()).replaceAll("^-|\\.jar$", "");
        return Maven.dependency(
                String.join(".", names),
                artifact,
                version,
                "<classifier>%s</classifier>%s".formatted(classifier, ALONE));
    }

    private static String pom(List<String> dependencies) {
        return """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>%s</groupId>
          <artifactId>%s</artifactId>
          <version>%s</version>
          <dependencies>
        %s
          </dependencies>
        </project>
        """
                .formatted(GROUP, ARTIFACT, VERSION, String.join("\n", dependencies));
    }

    // The same files give the same bytes. Of two with one name, the first counts, as on a class
    // path.
    private static byte[] zipped(List<Path> folders, String suffix) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Set<String> names = new HashSet<>();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Path folder : folders) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                        if (file.toString().endsWith(suffix)
                                && names.add(Chapter.name(folder, file))) {
                            ZipEntry entry = new ZipEntry(Chapter.name(folder, file));
                            entry.setTime(0);
                            zip.putNextEntry(entry);
                            Files.copy(file, zip);
                        }
                    }
                }
            }
        }
        return bytes.toByteArray();
    }

    private static boolean has(Path file, byte[] content) throws IOException {
        return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
    }

    private static void write(Path file, byte[] content) throws IOException {
        if (has(file, content)) {
            return;
        }
        Path draft =
                Files.createDirectories(file.getParent()).resolve(UUID.randomUUID() + ".draft");
        try {
            HeldFiles.rename(Files.write(draft, content), file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
