package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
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

    // Made once, for all pages: the compiled workbook, and the ahead-of-time cache.
    private static final List<String> SHARED = List.of("target/learn", "target/proglog.aot");

    private static final String PROJECT = "learner/my-proglog";
    private static final String FULL_ROAD = "This chapter is on the full road";
    private static final Predicate<Step> EXAMPLE_CLUSTER =
            step -> step.command().matches("examples/[a-z-]+/three\\s*");

    @TempDir private static Path shared;

    // The first `./learn` makes the one, the first `./proglog up` the other. The project has all
    // model answers, and a check of the last chapter compiles them.
    @BeforeAll
    static void makeWhatThePagesShare() throws IOException, InterruptedException {
        PageFolder.mirror(Repository.enclosing().root(), shared);
        Map<String, String> environment =
                new HashMap<>(PageFolder.environment(shared, FreePorts.firstOfARow()));
        environment.put("CI", "");
        String commands =
                "(./learn new && ./learn solution all --take && ./learn check 10b) &"
                        + " ./proglog up 1 && wait $!";
        try {
            Outcome outcome = Outcome.of(shared, environment, List.of("sh", "-c", commands));
            assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        } finally {
            PageFolder.endCluster(shared);
        }
        assertThat(SHARED).allSatisfy(name -> assertThat(shared.resolve(name)).exists());
    }

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> printsWhatTheReadmeSays(@TempDir Path scratch) throws IOException {
        return pages(scratch, EXAMPLE_CLUSTER.negate());
    }

    @TestFactory
    @Tag("slow") // quick: KvClusterTest, GraftClusterTest and OneValueClusterTest
    Stream<DynamicTest> soDoTheExamplesOnThreeNodes(@TempDir Path scratch) throws IOException {
        return pages(scratch, EXAMPLE_CLUSTER);
    }

    private static Stream<DynamicTest> pages(Path scratch, Predicate<Step> isRun)
            throws IOException {
        Repository repository = Repository.enclosing();
        List<MarkdownFile> pages =
                repository.readmes().stream()
                        .filter(page -> Step.of(page).stream().anyMatch(isRun))
                        .toList();
        Iterator<Integer> ports = FreePorts.firstsOfRows(pages.size()).iterator();
        return pages.stream()
                .map(page -> {
                    int port = ports.next();
                    String name = repository.name(page.path());
                    Path folder = scratch.resolve(name.replace('/', '_'));
                    return DynamicTest.dynamicTest(
                            name,
                            page.path().toUri(),
                            () -> run(page, isRun, repository, folder, port));
                });
    }

    @Test
    void tellsWhatDiffers(@TempDir Path scratch) throws IOException {
        Path page = scratch.resolve("README.md");
        Files.writeString(page, "```console\n$ echo one; echo two\none\nthree\n```\n");

        assertThat(difference(MarkdownFile.read(page), _ -> true, scratch, FreePorts.firstOfARow()))
                .isEqualTo(
                        """
                        README.md:2: $ echo one; echo two
                        expected 'three', but found 'two'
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

        assertThat(difference(MarkdownFile.read(page), _ -> true, scratch, FreePorts.firstOfARow()))
                .isEmpty();
    }

    private static void run(
            MarkdownFile page,
            Predicate<Step> isRun,
            Repository repository,
            Path folder,
            int firstPort)
            throws IOException, InterruptedException {
        PageFolder.mirror(repository.root(), folder);
        Files.createDirectory(folder.resolve("target"));
        for (String name : SHARED) {
            Files.createSymbolicLink(folder.resolve(name), shared.resolve(name));
        }
        try {
            String difference = difference(page, isRun, folder, firstPort);
            if (!difference.isEmpty()) {
                fail(difference);
            }
        } finally {
            PageFolder.endCluster(folder);
        }
    }

    private static String difference(
            MarkdownFile page, Predicate<Step> isRun, Path folder, int firstPort)
            throws IOException {
        Map<String, Integer> ports = PageFolder.ports(firstPort);
        try (BashSession bash =
                BashSession.start(folder, PageFolder.environment(folder, firstPort))) {
            boolean isSolved = false;
            for (Step said : Step.of(page).stream().filter(isRun).toList()) {
                if (!isSolved && said.command().contains("./learn run ")) {
                    // With the stored progress, a server has the layers of the full road.
                    boolean isFull =
                            page.lines().stream().anyMatch(line -> line.startsWith(FULL_ROAD));
                    String copied = isFull ? "learner" : PROJECT;
                    PageFolder.copy(shared.resolve(copied), folder.resolve(copied));
                    isSolved = true;
                }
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
}
