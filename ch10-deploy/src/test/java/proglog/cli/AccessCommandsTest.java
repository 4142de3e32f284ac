package proglog.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cli.TestCli.Result;

/// `proglog user` and `proglog acl` on a local cluster.
@Tag("slow")
final class AccessCommandsTest {

    private static Result run(TestCli cli, String words) {
        return cli.run(new ByteArrayInputStream(words.getBytes(UTF_8)), words.split(" "));
    }

    private static String succeed(TestCli cli, String words) {
        Result result = run(cli, words);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.printed();
    }

    @Test
    void usersAndRulesAreChangedAndSurviveARestore(@TempDir Path folder) throws IOException {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            succeed(cli, "up 1");
            Path policy = cli.directory().accessPolicy();
            succeed(cli, "user add older --file " + cli.directory().users());
            Background.until(() -> succeed(cli, "user list").contains("older"));

            assertThat(succeed(cli, "user add app"))
                    .contains("to the local cluster", "acl add app");
            assertThat(succeed(cli, "user passwd older")).contains("users.scram");
            assertThat(succeed(cli, "user passwd older --keep-old")).contains("user retire older");
            assertThat(succeed(cli, "user delete older"))
                    .contains("users.scram", "the local cluster");
            assertThat(succeed(cli, "acl add User:app logs/a:1 produce consume"))
                    .contains("can never match");
            succeed(cli, "acl remove app logs/a:1 consume");
            assertThat(run(cli, "acl remove app logs/a:1 consume").exitCode()).isEqualTo(2);
            assertThat(run(cli, "acl remove root logs/* consume").printed())
                    .contains("policy file");

            String supplied = Files.readString(policy);
            Files.writeString(policy, supplied.replace("p, root, logs/cluster:access, manage", ""));
            Background.until(() -> run(cli, "acl add app logs/b consume").exitCode() == 4);
            assertThat(run(cli, "user delete app").printed())
                    .contains("add this line to " + policy);
            Files.writeString(policy, supplied);
            Background.until(() -> run(cli, "acl add app logs/b consume").exitCode() == 0);

            Path backup = folder.resolve("backup");
            succeed(cli, "backup --to " + backup);
            succeed(cli, "down --delete");
            succeed(cli, "up 1 --restore " + backup);
            assertThat(succeed(cli, "user list").lines()).containsExactly("app");
            assertThat(succeed(cli, "acl list")).containsPattern("app +logs/a:1 +produce +stored");
        }
    }
}
