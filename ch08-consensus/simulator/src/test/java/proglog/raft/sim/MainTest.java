package proglog.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The command tells how a run begins, and writes a page that stands alone.
final class MainTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void refusesSeedsThatWouldNotBeRun() throws IOException {
        assertThat(run("9..3")).isEqualTo(2);
        assertThat(run("1", "2")).isEqualTo(2);
    }

    @Test
    void tellsHowOneRunBegins(@TempDir Path folder) throws IOException {
        Path page = folder.resolve("story.html");

        assertThat(run("7", "--page", page.toString())).isZero();

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("● timer", "hears no leader", "nothing went wrong");
        assertThat(Files.readString(page))
                .contains("const story = {\"title\"", "hears no leader")
                .doesNotContain("src=", "href=", "/*STORY*/");
    }

    @Test
    void runsMany() throws IOException {
        assertThat(run("0..9")).isZero();
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines("10 simulations: nothing went wrong");
    }

    @Test
    void saysHowItIsCalled() throws IOException {
        assertThat(run("--pages", "x")).isEqualTo(2);
        assertThat(printed.toString(StandardCharsets.UTF_8)).startsWith("usage: ");
    }

    private int run(String... arguments) throws IOException {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return Main.run(List.of(arguments), out);
    }
}
