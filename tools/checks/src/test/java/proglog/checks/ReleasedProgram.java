package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.checks.LastRelease.TODAY;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// A Java program that the last release shows to its users, built with today's libraries.
///
/// @param module today's module whose dependencies it gets
/// @param built the directories that it also gets, from that module's `target`
/// @param sources globs for its files in the release
record ReleasedProgram(String name, String module, List<String> built, List<String> sources) {

    static final ReleasedProgram CLIENT =
            ofLibrary("client", "ch09-loadbalance/client", "examples/clients/java/src/**.java");
    static final ReleasedProgram STARTER =
            ofReader("starter", "course/stages/starter/src/main/**.java");
    static final ReleasedProgram ANSWERS =
            ofReader(
                    "model answers",
                    "{ch*,broker/lesson}/answer/**.java",
                    "course/stages/starter/src/test/**.java");

    static List<ReleasedProgram> examplesWithTests() {
        return List.of(
                ofExample("graft"),
                ofExample("kv"),
                ofExample("one-value"),
                ofLibrary("orders", "ch10-deploy/test-kit", "examples/orders/src/**.java"),
                ofLibrary(
                        "kafka-test", "ch10-deploy/kafka-test", "examples/kafka-test/src/**.java"),
                ofLibrary(
                        "Kafka's clients",
                        "ch10-deploy/kafka-test",
                        "examples/{tutorial,clients/kafka}/*.java"));
    }

    static Stream<ReleasedProgram> all() {
        return Stream.concat(examplesWithTests().stream(), Stream.of(CLIENT, STARTER, ANSWERS));
    }

    // No page shows the two fixtures of these tests, so the fixtures come from the release too.
    private static ReleasedProgram ofExample(String name) {
        String module = "examples/" + name;
        String fixtures = "ch01-http-log/src/test/java/proglog/{Background,FreePorts}.java";
        return new ReleasedProgram(
                name, module, List.of(), List.of(module + "/src/**.java", fixtures));
    }

    private static ReleasedProgram ofLibrary(String name, String library, String sources) {
        return new ReleasedProgram(name, library, List.of("classes"), List.of(sources));
    }

    // The messages of the reader's log.proto are those that protoc has made for today's answers.
    private static ReleasedProgram ofReader(String name, String... sources) {
        return new ReleasedProgram(
                name,
                "course/stages/answers",
                List.of("generated-sources/protobuf"),
                List.of(sources));
    }

    /// Compiles the program into `classes`, and returns its whole class path.
    String compile(LastRelease release, Path classes) throws IOException {
        Path target = TODAY.resolve(module, "target");
        List<String> entries = new ArrayList<>(List.of(classes.toString()));
        built.forEach(directory -> entries.add(target.resolve(directory).toString()));
        Stream.of(
                        Files.readString(target.resolve("test.classpath"))
                                .strip()
                                .split(File.pathSeparator))
                .filter(jar -> !jar.endsWith("-tests.jar"))
                .forEach(entries::add);
        String classPath = String.join(File.pathSeparator, entries);

        List<String> words = new ArrayList<>(List.of("-d", classes.toString(), "-cp", classPath));
        release.files(sources).stream()
                .filter(source -> !source.endsWith("package-info.java")) // the tests repeat it
                .forEach(source -> words.add(source.toString()));
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);
        int exitCode =
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(out, out, words.toArray(String[]::new));
        assertThat(exitCode)
                .withFailMessage(
                        "The last release's %s no longer compiles. Users have such code, so restore"
                                + " what it needs:%n%s",
                        name, errors)
                .isZero();
        return classPath;
    }

    /// The command `java` with `words`, on a class path from [#compile].
    static List<String> java(String classPath, String... words) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String flags = "@" + TODAY.resolve("tools/launcher/test.flags");
        return Stream.concat(Stream.of(java, flags, "-cp", classPath), Stream.of(words)).toList();
    }

    /// Compiles the program into `classes`, and fails unless its own tests pass.
    void test(LastRelease release, Path classes) throws IOException, InterruptedException {
        String classPath = compile(release, classes) + File.pathSeparator + JUnitMain.launcherJar();
        Outcome outcome =
                Outcome.of(
                        classes,
                        Map.of(),
                        java(
                                classPath,
                                "-Dproglog.course.project="
                                        + release.root().resolve("ch10-deploy/answer/files"),
                                TODAY.resolve(
                                                "tools/checks/src/test/java/proglog/checks/JUnitMain.java")
                                        .toString(),
                                classes.toString()));
        System.out.println(outcome.printed());
        assertThat(outcome.exitCode()).as("the tests of %s:%n%s", name, outcome.printed()).isZero();
    }

    @Override
    public String toString() {
        return name;
    }
}
