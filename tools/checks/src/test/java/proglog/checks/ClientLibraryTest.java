package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A program outside of the tree is built with the client library from a repository of its own, and
/// talks to a cluster.
@Tag("external")
@Tag("cluster")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is called as a shell script")
@Tag("slow")
final class ClientLibraryTest {

    // Each of them may clash with a library of the application.
    private static final String LIBRARIES =
            """
            error_prone_annotations failureaccess grpc-api grpc-core grpc-netty grpc-protobuf
            grpc-protobuf-lite grpc-stub grpc-util gson guava jspecify jsr305 netty-buffer
            netty-codec-base netty-codec-compression netty-codec-http netty-codec-http2
            netty-codec-socks netty-common netty-handler netty-handler-proxy netty-resolver
            netty-transport netty-transport-native-unix-common perfmark-api proglog-client
            protobuf-java slf4j-api
            """;
    // The 12 MB of docs/reference/java-client.md.
    private static final long MOST_BYTES = 12_100_000;
    private static final int JAVA_21 = 65; // the version of its class files

    private final Path root = Repository.enclosing().root();
    private final int port;

    @TempDir private Path folder;

    ClientLibraryTest() {
        port = PageDirectory.freePorts();
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        proglog("down", "--delete");
    }

    @Test
    void servesAProgramOutsideOfTheTree() throws IOException, InterruptedException {
        OutsideProjects projects = OutsideProjects.install(folder);
        Path program = projects.copy("examples/clients/java");

        maven(
                projects,
                program,
                "package",
                "dependency:copy-dependencies",
                "-DincludeScope=runtime");

        List<Path> jars = list(program.resolve("target/dependency"));
        assertThat(jars)
                .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
                .containsExactlyInAnyOrder(LIBRARIES.strip().split("\\s+", -1));
        assertThat(bytes(jars)).isLessThan(MOST_BYTES);
        assertThat(classVersion(program.resolve("target/classes/Client.class"))).isEqualTo(JAVA_21);

        assertHasOneNetty(jars);
        assertIsAModuleWithItsProtos(jars);

        assertThat(list(projects.repository().resolve("dev/proglog/proglog-client")))
                .singleElement()
                .satisfies(version ->
                        assertThat(version)
                                .isDirectoryContaining("glob:**-sources.jar")
                                .isDirectoryContaining("glob:**-javadoc.jar"));

        proglog("up", "1");
        proglog("topic", "create", "greetings");
        assertThat(run(program)).isEqualTo("0 hello from Java\n");
        assertThat(run(program))
                .as("goes on after what it has read")
                .isEqualTo("1 hello from Java\n");
    }

    private static void assertHasOneNetty(List<Path> jars) {
        assertThat(
                        jars.stream()
                                .map(jar -> jar.getFileName().toString())
                                .filter(name -> name.startsWith("netty-"))
                                .map(name -> name.replaceAll(".*-(\\d+\\.)", "$1"))
                                .distinct())
                .as("versions of Netty")
                .hasSize(1);
    }

    private static void assertIsAModuleWithItsProtos(List<Path> jars) throws IOException {
        Path client =
                jars.stream()
                        .filter(jar -> jar.getFileName().toString().startsWith("proglog-client"))
                        .findAny()
                        .orElseThrow();
        try (JarFile jar = new JarFile(client.toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
                    .isNotEmpty();
            assertThat(jar.stream())
                    .anyMatch(entry -> entry.getName().endsWith("log/v1/log.proto"));
        }
    }

    // Its tests start a node with the extension, without any flag for the JVM.
    @Test
    @Timeout(300)
    void anApplicationIsTestedWithANodeOfItsOwn() throws IOException, InterruptedException {
        OutsideProjects projects = OutsideProjects.install(folder);
        Path program = projects.copy("examples/orders");

        maven(projects, program, "test", "dependency:copy-dependencies");

        assertHasOneNetty(list(program.resolve("target/dependency")));
        assertThat(program.resolve("target/surefire-reports/shop.BillingTest.txt"))
                .content()
                .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0");
    }

    private static void maven(OutsideProjects projects, Path program, String... words)
            throws IOException, InterruptedException {
        require(
                projects.maven(program, Path.of(System.getProperty("java.home")), words),
                List.of(words));
    }

    private String run(Path program) throws IOException, InterruptedException {
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        "target/classes:target/dependency/*",
                        "Client",
                        "127.0.0.1:" + port,
                        folder.resolve("cluster/certs").toString());
        return require(Outcome.of(program, environment(), command), command);
    }

    private void proglog(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(root.resolve("proglog").toString()));
        command.addAll(List.of(words));
        require(Outcome.of(folder, environment(), command), command);
    }

    private static String require(Outcome outcome, List<String> command) {
        // The programs have no back end for logging, and a new JDK warns of protobuf and Netty.
        String printed = outcome.printed().replaceAll("(?m)^(SLF4J|WARNING|$).*\n", "");
        assertThat(outcome.exitCode()).as("%s\n%s", command, printed).isZero();
        return printed;
    }

    private Map<String, String> environment() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "CI",
                "true", // no ahead-of-time cache: it would not pay here
                "PROGLOG_PORT",
                String.valueOf(port),
                "PROGLOG_CLUSTER_DIR",
                folder.resolve("cluster").toString());
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static long bytes(List<Path> files) throws IOException {
        long bytes = 0;
        for (Path file : files) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    private static int classVersion(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            in.readInt(); // the magic number
            return in.readInt() & 0xFFFF;
        }
    }
}
