package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Maven projects in `folder`, outside of the tree, which take our libraries from a repository
/// there.
record OutsideProjects(Path root, Path folder) {

    static final Path JAVA_25 = Path.of(System.getProperty("java.home"));

    private static final String OTHERS = "others";

    static Path java17() throws IOException {
        try (Stream<Path> jdks = Files.list(Path.of("/usr/lib/jvm"))) {
            return jdks.filter(jdk ->
                            jdk.toString().contains("-17-")
                                    && Files.exists(jdk.resolve("bin/javac")))
                    .findAny()
                    .orElseThrow(
                            () -> new IllegalStateException("install a JDK 17 in /usr/lib/jvm"));
        }
    }

    static OutsideProjects install(Path folder) throws IOException, InterruptedException {
        OutsideProjects projects = new OutsideProjects(Repository.enclosing().root(), folder);
        List<String> command =
                List.of(
                        projects.root.resolve("proglog").toString(),
                        "install",
                        "--to",
                        projects.repository().toString());
        Outcome installed =
                Outcome.of(folder, Map.of("JAVA_HOME", System.getProperty("java.home")), command);
        assertThat(installed.exitCode()).as(installed.printed()).isZero();

        // Proglog's own artifacts in the user's repository may be older, and would win.
        String home = System.getProperty("user.home");
        Path usual = Path.of(System.getProperty("maven.repo.local", home + "/.m2/repository"));
        linkAllBut("dev", usual, folder.resolve(OTHERS));
        linkAllBut("proglog", usual.resolve("dev"), folder.resolve(OTHERS).resolve("dev"));
        return projects;
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> all = Files.exists(from) ? Files.list(from) : Stream.empty()) {
            for (Path one : all.filter(one -> !one.endsWith(name)).toList()) {
                Files.createSymbolicLink(to.resolve(one.getFileName()), one.toAbsolutePath());
            }
        }
    }

    Path repository() {
        return folder.resolve("the repository");
    }

    /// A new copy of the project in the directory `name` of the tree.
    Path copy(String name) throws IOException {
        Path example = root.resolve(name);
        Path program = Files.createTempDirectory(folder, "a program").toRealPath();
        try (Stream<Path> sources = Files.walk(example.resolve("src"))) {
            for (Path source : sources.toList()) {
                Files.copy(source, program.resolve(example.relativize(source)));
            }
        }
        String place =
                "<repositories><repository><id>proglog</id><url>%s</url></repository></repositories>"
                        .formatted(repository().toUri());
        Files.writeString(
                program.resolve("pom.xml"),
                Files.readString(example.resolve("pom.xml"))
                        .replace("</project>", place + "</project>"));
        return program;
    }

    /// Runs Maven on the JDK `jdk`. It writes to a local repository in `folder`, and only reads the
    /// user's.
    Outcome maven(Path program, Path jdk, String... words)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(root.resolve("mvnw").toString(), "-B", "-q"));
        command.addAll(
                List.of(
                        "-Dmaven.repo.local=" + folder.resolve("local"),
                        "-Dmaven.repo.local.tail=" + folder.resolve(OTHERS)));
        command.addAll(List.of(words));
        Map<String, String> environment =
                Map.of(
                        "JAVA_HOME", jdk.toString(),
                        "JAVA25_HOME", System.getProperty("java.home"),
                        "MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return Outcome.of(program, environment, command);
    }
}
