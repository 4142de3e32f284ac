package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The ```console blocks of the project's README print what it says. [PageCommandsTest] runs those
/// of the other pages.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the READMEs' commands are for bash and zsh")
@Tag("cluster")
final class ReadmeCommandsTest {

    @ParameterizedTest
    @MethodSource("proglog.checks.Shell#chosen")
    void printsWhatTheReadmeSays(Shell shell, @TempDir Path scratch)
            throws IOException, InterruptedException {
        Path root = Repository.enclosing().root();
        MarkdownFile readme = MarkdownFile.read(root.resolve("README.md"));
        PageDirectory.mirror(root, scratch);

        assertThat(Step.of(readme)).isNotEmpty();
        assertThat(PageRun.difference(readme, shell, scratch)).isEmpty();
    }

    @Test
    void tellsWhatDiffers(@TempDir Path scratch) throws IOException, InterruptedException {
        Path page = scratch.resolve("README.md");
        Files.writeString(page, "```console\n$ echo one; echo two\none\nthree\n```\n");

        assertThat(PageRun.difference(MarkdownFile.read(page), Shell.BASH, scratch))
                .isEqualTo(
                        """
                        in bash, README.md:2: $ echo one; echo two
                        expected 'three', but found 'two'
                        expected:
                          one
                          three
                        printed:
                          one
                          two
                        """);
    }

    @ParameterizedTest
    @MethodSource("proglog.checks.Shell#chosen")
    void keepsOneSessionForAPage(Shell shell, @TempDir Path scratch)
            throws IOException, InterruptedException {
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

        assertThat(PageRun.difference(MarkdownFile.read(page), shell, scratch)).isEmpty();
    }
}
