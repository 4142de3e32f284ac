package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The ```console blocks of the tutorial and the guides print what their pages say, each page on a
/// new cluster. The variable `PAGES` chooses the pages whose names contain its value.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the manual's commands are for bash and zsh")
@Tag("cluster")
@Tag("long")
final class ManualCommandsTest {

    private static final List<String> SHARED = List.of("target/launcher", "target/proglog.aot");

    @TempDir private static Path shared;

    @BeforeAll
    static void makeWhatThePagesShare() throws IOException, InterruptedException {
        PageDirectory.prepare(shared, "./proglog up 1");
    }

    @TestFactory
    Stream<DynamicTest> printsWhatThePageSays(@TempDir Path scratch) throws IOException {
        Repository repository = Repository.enclosing();
        String chosen = System.getenv().getOrDefault("PAGES", "");
        List<MarkdownFile> pages =
                repository.tested().stream()
                        .filter(repository::isOfTheManual)
                        .filter(page -> !Step.of(page).isEmpty())
                        .filter(page -> repository.name(page.path()).contains(chosen))
                        .toList();
        assertThat(pages).isNotEmpty();
        Iterator<Integer> ports = Stream.generate(PageDirectory::freePorts).iterator();
        return pages.stream()
                .map(page -> {
                    String name = repository.name(page.path());
                    Path folder = scratch.resolve(name.replace('/', '_'));
                    int port = ports.next();
                    return DynamicTest.dynamicTest(
                            name, page.path().toUri(), () -> run(page, shared, folder, port));
                });
    }

    static void run(MarkdownFile page, Path prepared, Path folder, int firstPort)
            throws IOException, InterruptedException {
        PageDirectory.mirror(Repository.enclosing().root(), folder);
        PageDirectory.share(prepared, SHARED, folder);

        assertThat(PageRun.difference(page, Shell.BASH, _ -> true, _ -> {}, folder, firstPort))
                .isEmpty();
    }
}
