package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Every ```console block of every README prints what the README says. CONTRIBUTING.md has the
/// form.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the READMEs' commands are for bash")
@Tag("cluster")
@Tag("longest")
final class ReadmeCommandsTest {

    private static final String CLUSTER = "cluster"; // where a page keeps one
    private static final String FLAGS = "jvm.flags";
    // A launcher works in its own folder, and compares the ages of files there.
    private static final Set<String> COPIED = Set.of("proglog", "learn", "pom.xml");
    private static final Set<String> LEFT_OUT = Set.of(".git", "data", "target", FLAGS);
    // Made once, for all pages: the compiled workbook, and the cache for quick starts.
    private static final List<String> SHARED = List.of("target/learn", "target/proglog.aot");

    @TempDir private static Path shared;

    // The first `./learn` makes the one, the first `./proglog up` the other.
    @BeforeAll
    static void makeWhatThePagesShare() throws IOException, InterruptedException {
        mirror(Repository.enclosing().root(), shared);
        Map<String, String> environment =
                new HashMap<>(environment(shared, FreePorts.firstOfARow()));
        environment.put("CI", "");
        try {
            Outcome outcome =
                    Outcome.of(
                            shared,
                            environment,
                            List.of("sh", "-c", "./learn help && ./proglog up 1"));
            assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        } finally {
            endCluster(shared);
        }
        assertThat(SHARED).allSatisfy(name -> assertThat(shared.resolve(name)).exists());
    }

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> printsWhatTheReadmeSays(@TempDir Path scratch) throws IOException {
        Repository repository = Repository.enclosing();
        List<MarkdownFile> pages =
                repository.readmes().stream().filter(page -> !Step.of(page).isEmpty()).toList();
        Iterator<Integer> ports = FreePorts.firstsOfRows(pages.size()).iterator();
        return pages.stream()
                .map(page -> {
                    int port = ports.next();
                    String name = repository.name(page.path());
                    Path folder = scratch.resolve(name.replace('/', '_'));
                    return DynamicTest.dynamicTest(
                            name, page.path().toUri(), () -> run(page, repository, folder, port));
                });
    }

    @Test
    void tellsWhatDiffers(@TempDir Path scratch) throws IOException {
        Path page = scratch.resolve("README.md");
        Files.writeString(page, "```console\n$ echo one; echo two\none\nthree\n```\n");

        assertThat(difference(MarkdownFile.read(page), scratch, FreePorts.firstOfARow()))
                .isEqualTo(
                        """
                        README.md:2: $ echo one; echo two
                        expected:
                          one
                          three
                        printed:
                          one
                          two
                        """);
    }

    @Test
    void keepsOneSessionForAPage(@TempDir Path scratch) throws IOException {
        Path page = scratch.resolve("README.md");
        Files.writeString(
                page,
                """
                ```console
                $ cat > /dev/null; port=8080; echo $port
                8080
                $ test 8400 = $PROGLOG_PORT && test 8403 = $PROGLOG_ADMIN_PORT && echo same
                same
                ```
                ```console
                $ (echo ready; sleep 100) &
                ready
                $ test $port = $PROGLOG_PORT && kill -9 $! && echo \\
                >     done
                done
                ```
                """);

        assertThat(difference(MarkdownFile.read(page), scratch, FreePorts.firstOfARow())).isEmpty();
    }

    private static void run(MarkdownFile page, Repository repository, Path folder, int firstPort)
            throws IOException, InterruptedException {
        mirror(repository.root(), folder);
        Files.createDirectory(folder.resolve("target"));
        for (String name : SHARED) {
            Files.createSymbolicLink(folder.resolve(name), shared.resolve(name));
        }
        try {
            String difference = difference(page, folder, firstPort);
            if (!difference.isEmpty()) {
                fail(difference);
            }
        } finally {
            endCluster(folder);
        }
    }

    // Makes `folder` look like the repository.
    private static void mirror(Path root, Path folder) throws IOException {
        Files.createDirectories(folder);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (COPIED.contains(name)) {
                    Files.copy(entry, folder.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                } else if (!LEFT_OUT.contains(name)) {
                    Files.createSymbolicLink(folder.resolve(name), entry);
                }
            }
        }
        // What a page starts lives for seconds: the better compiler and collector would not pay.
        String quick = Files.readString(root.resolve(FLAGS)).replace("UseG1GC", "UseSerialGC");
        Path flags = Files.writeString(folder.resolve(FLAGS), quick + "-XX:TieredStopAtLevel=1\n");
        // A cache that is older than the flags is not used.
        Files.setLastModifiedTime(flags, Files.getLastModifiedTime(root.resolve(FLAGS)));
    }

    // Its nodes outlive the command that started them.
    private static void endCluster(Path folder) throws IOException, InterruptedException {
        Path cluster = folder.resolve(CLUSTER);
        if (Files.exists(cluster.resolve("cluster.properties"))) {
            Map<String, String> environment =
                    Map.of(
                            "PROGLOG_CLUSTER_DIR", cluster.toString(),
                            "JAVA_HOME", System.getProperty("java.home"));
            Outcome.of(folder, environment, List.of("./proglog", "down", "--delete"));
        }
    }

    private static String difference(MarkdownFile page, Path folder, int firstPort)
            throws IOException {
        Map<String, Integer> ports = ports(firstPort);
        try (BashSession bash = BashSession.start(folder, environment(folder, firstPort))) {
            for (Step said : Step.of(page)) {
                Step step = said.onPorts(ports);
                long begin = System.nanoTime();
                String difference = step.difference(page, bash.run(step));
                System.out.printf(
                        Locale.ROOT,
                        "%6d ms  %s: %s%n",
                        (System.nanoTime() - begin) / 1_000_000,
                        folder.getFileName(),
                        said.command().lines().findFirst().orElse(""));
                if (!difference.isEmpty()) {
                    return difference;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
        return "";
    }

    private static Map<String, String> environment(Path folder, int firstPort) {
        Map<String, Integer> ports = ports(firstPort);
        return Map.of(
                "CI", "true", // a page makes no cache of its own
                "PROGLOG_CLUSTER_DIR", folder.resolve(CLUSTER).toString(),
                "PROGLOG_LEARN", folder.resolve("learner").toString(),
                "PROGLOG_PORT", port("8400", ports),
                "PROGLOG_GOSSIP_PORT", port("8401", ports),
                "PROGLOG_RAFT_PORT", port("8402", ports),
                "PROGLOG_ADMIN_PORT", port("8403", ports),
                "JAVA_HOME", System.getProperty("java.home"));
    }

    // Those of three nodes: as far apart as those that are printed, since `./proglog up` counts.
    private static Map<String, Integer> ports(int first) {
        Map<String, Integer> ports = new HashMap<>();
        for (int offset : FreePorts.ROW) {
            ports.put(String.valueOf(8400 + offset), first + offset);
        }
        ports.put("8080", ports.get("8400"));
        return ports;
    }

    private static String port(String printed, Map<String, Integer> ports) {
        return String.valueOf(ports.get(printed));
    }
}
