package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The ```console blocks of the lessons and the examples print what their pages say, in each of the
/// [chosen shells][Shell#chosen].
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the READMEs' commands are for bash and zsh")
@Tag("cluster")
@Tag("longest")
@Tag("slow")
final class PageCommandsTest {

    // Made once, for all pages: the compiled launcher and workbook, and the ahead-of-time cache.
    private static final List<String> SHARED =
            List.of("target/launcher", "target/learn", "target/proglog.aot");

    private static final String PROJECT = "learner/my-proglog";
    private static final String FULL_ROAD = "This chapter is on the full road";
    private static final Predicate<Step> EXAMPLE_CLUSTER =
            step -> step.command().matches("examples/[a-z-]+/three\\s*");

    @TempDir private static Path shared;

    // The first `./learn` makes the one, the first `./proglog up` the other. The project has all
    // model answers, and a check of the last chapter compiles them.
    @BeforeAll
    static void makeWhatThePagesShare() throws IOException, InterruptedException {
        PageDirectory.prepare(
                shared,
                "(./learn new && ./learn solution all --take && ./learn check 10b) &"
                        + " ./proglog up 1 && wait $!");
        assertThat(SHARED).allSatisfy(name -> assertThat(shared.resolve(name)).exists());
    }

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> printsWhatThePageSays(@TempDir Path scratch) throws IOException {
        return pages(scratch, EXAMPLE_CLUSTER.negate());
    }

    @TestFactory
    Stream<DynamicTest> soDoTheExamplesOnThreeNodes(@TempDir Path scratch) throws IOException {
        return pages(scratch, EXAMPLE_CLUSTER);
    }

    private static Stream<DynamicTest> pages(Path scratch, Predicate<Step> isRun)
            throws IOException {
        Repository repository = Repository.enclosing();
        List<MarkdownFile> pages =
                repository.tested().stream()
                        .filter(page -> Step.of(page).stream().anyMatch(isRun))
                        .toList();
        List<Shell> shells = Shell.chosen();
        Iterator<Integer> ports = Stream.generate(PageDirectory::freePorts).iterator();
        List<DynamicTest> tests = new ArrayList<>();
        for (Shell shell : shells) {
            for (MarkdownFile page : pages) {
                String name = repository.name(page.path());
                if ((name.equals("README.md") || repository.isOfTheManual(page))
                        && shell == Shell.BASH) {
                    continue; // ReadmeCommandsTest and ManualCommandsTest run these
                }
                int port = ports.next();
                Path folder = scratch.resolve(shell + "_" + name.replace('/', '_'));
                tests.add(
                        DynamicTest.dynamicTest(
                                name + " in " + shell,
                                page.path().toUri(),
                                () -> run(page, shell, isRun, repository, folder, port)));
            }
        }
        return tests.stream();
    }

    private static void run(
            MarkdownFile page,
            Shell shell,
            Predicate<Step> isRun,
            Repository repository,
            Path folder,
            int firstPort)
            throws IOException, InterruptedException {
        PageDirectory.mirror(repository.root(), folder);
        PageDirectory.share(shared, SHARED, folder);
        // With the stored progress, a server has the layers of the full road.
        boolean isFull = page.lines().stream().anyMatch(line -> line.startsWith(FULL_ROAD));
        String copied = isFull ? "learner" : PROJECT;
        AtomicBoolean isSolved = new AtomicBoolean();
        PageRun.Preparation solve =
                step -> {
                    if (step.command().contains("./learn run ") && !isSolved.getAndSet(true)) {
                        PageDirectory.copy(shared.resolve(copied), folder.resolve(copied));
                    }
                };
        String difference = PageRun.difference(page, shell, isRun, solve, folder, firstPort);
        if (!difference.isEmpty()) {
            fail(difference);
        }
    }
}
