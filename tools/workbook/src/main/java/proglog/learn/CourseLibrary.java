package proglog.learn;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The one dependency of a reader's project: the module `tools/course` and all that it needs.
/// Immutable.
///
/// `./learn` takes the class path as the build has left it. For Maven and IDEs, [#install] puts our
/// jars into the local Maven repository, with a POM that names the same libraries in the same
/// order. They get a group of their own, so that they replace nothing that was released.
record CourseLibrary(Path root) {

    /// The module, from the root.
    static final String MODULE = "tools/course";

    private static final String GROUP = "dev.proglog.course";
    private static final String VERSION = "1";

    private static final String DEPENDENCY =
            """
                <dependency>
                  <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><classifier>%s</classifier>
                  <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
                </dependency>
            """;

    Path folder() {
        return root.resolve(MODULE);
    }

    /// Without the module's own tests.
    ClassPath classPath() {
        List<Path> entries = ClassPath.of(folder()).entries();
        return new ClassPath(entries.subList(1, entries.size()));
    }

    /// The local Maven repository, which the build has taken protobuf from.
    Path repository() {
        Path jar = protobuf();
        return jar.resolve("../../../../../..").normalize(); // com/google/protobuf/name/version/jar
    }

    Path protobuf() {
        return classPath().entries().stream()
                .filter(jar -> String.valueOf(jar.getFileName()).matches("protobuf-java-\\d.*"))
                .findFirst()
                .orElseThrow(() -> new StuckException(MODULE + " was built without protobuf"));
    }

    /// Brings the copies in the local Maven repository up to date.
    void install() {
        Path repository = repository();
        List<Path> entries = ClassPath.built(folder()).entries();
        StringBuilder dependencies = new StringBuilder();
        try {
            for (Path jar : entries.subList(2, entries.size())) {
                dependencies.append(
                        jar.startsWith(repository)
                                ? dependency(repository.relativize(jar))
                                : DEPENDENCY.formatted(GROUP, install(jar, ""), VERSION, ""));
            }
            install(ownJar(), dependencies.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path ownJar() throws IOException {
        try (var jars = Files.newDirectoryStream(folder().resolve("target"), "course-*.jar")) {
            for (Path jar : jars) {
                if (!jar.toString().endsWith("-sources.jar")) {
                    return jar;
                }
            }
        }
        throw new StuckException("%s has no jar; ./mvnw -DskipTests package".formatted(MODULE));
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
        return DEPENDENCY.formatted(String.join(".", names), artifact, version, classifier);
    }

    // Returns the jar's artifact id.
    private String install(Path jar, String dependencies) throws IOException {
        String name = String.valueOf(jar.getFileName());
        boolean isOfTests = name.endsWith("-tests.jar");
        String artifact = name.replaceFirst("-\\d+\\.\\d.*", isOfTests ? "-tests" : "");
        Path folder = repository().resolve(GROUP.replace('.', '/'), artifact, VERSION);
        String base = artifact + "-" + VERSION;
        write(
                folder.resolve(base + ".pom"),
                pom(artifact, dependencies).getBytes(StandardCharsets.UTF_8));
        if (write(folder.resolve(base + ".jar"), Files.readAllBytes(jar))) {
            Path sources = jar.resolve("../../src", isOfTests ? "test" : "main").normalize();
            write(folder.resolve(base + "-sources.jar"), zipped(sources));
        }
        return artifact;
    }

    private static String pom(String artifact, String dependencies) {
        return """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>%s</groupId>
          <artifactId>%s</artifactId>
          <version>%s</version>
          <dependencies>
        %s  </dependencies>
        </project>
        """
                .formatted(GROUP, artifact, VERSION, dependencies);
    }

    // So that a debugger can step into the checks.
    private static byte[] zipped(Path sources) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        for (Path file : Chapter.javaFiles(sources)) {
            files.put(Chapter.name(sources, file).replaceFirst("[^/]+/", ""), file);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                Files.copy(file.getValue(), zip);
            }
        }
        return bytes.toByteArray();
    }

    // Whether the file was another before.
    private static boolean write(Path file, byte[] content) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return false;
        }
        Path draft =
                Files.createDirectories(file.getParent()).resolve(UUID.randomUUID() + ".draft");
        Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }
}
