package proglog.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.cli.TestCli;
import proglog.cli.TestCli.Result;

/// An operator restores a backup, and does what the command says.
@Tag("slow")
final class TopicExpiryCommandTest {

    private static Result run(TestCli cli, String words) {
        return cli.run(new ByteArrayInputStream("one\ntwo\n".getBytes(UTF_8)), words.split(" "));
    }

    private static String succeed(TestCli cli, String words) {
        Result result = run(cli, words);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.printed();
    }

    @Test
    void showsExtendsAndReleasesTheHoldOfARestore(@TempDir Path folder) throws IOException {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            Path backup = folder.resolve("backup");
            succeed(cli, "up 1");
            assertThat(succeed(cli, "topic expiry")).contains("there is no hold");
            succeed(cli, "topic create orders --retain-age 1h");
            succeed(cli, "produce --topic orders");
            succeed(cli, "backup --to " + backup);
            succeed(cli, "down --delete");

            assertThat(succeed(cli, "up 1 --restore " + backup))
                    .contains(
                            "topic orders: up to 2 records older than 1h",
                            "proglog topic configure orders --retain-age 0",
                            "proglog topic expiry --release");

            String hold = succeed(cli, "topic expiry").strip();
            assertThat(hold).startsWith("retention and all other deletion by age wait until 2");
            assertThat(succeed(cli, "servers")).contains(hold);
            assertThat(succeed(cli, "topic expiry --hold 7d"))
                    .contains("wait until")
                    .doesNotContain(hold);
            assertThat(run(cli, "topic expiry --hold 0s").exitCode()).isEqualTo(2);
            assertThat(run(cli, "topic expiry --hold 1d --release").exitCode()).isEqualTo(2);
            assertThat(succeed(cli, "topic expiry --release")).contains("there is no hold");
            assertThat(succeed(cli, "servers")).doesNotContain("deletion by age");
        }
    }
}
