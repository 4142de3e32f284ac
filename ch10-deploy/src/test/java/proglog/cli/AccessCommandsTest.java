package proglog.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.cli.TestCli.Result;
import proglog.cli.local.KafkaAclListTest;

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
                    .contains("to the local cluster", "acl add app", "bootstrap.servers=127.0.0.1:")
                    .doesNotContain("same name", "chown", "every node");
            assertThat(succeed(cli, "user add root")).contains("root.pem has the same name");
            succeed(cli, "user delete root");
            assertThat(succeed(cli, "user passwd older")).contains("users.scram");
            assertThat(succeed(cli, "user passwd older --keep-old")).contains("user retire older");
            assertThat(succeed(cli, "user delete older"))
                    .contains("users.scram", "the local cluster");
            assertThat(run(cli, "acl add User:app logs/a:1 consume --deny").exitCode())
                    .isEqualTo(2);
            succeed(cli, "acl add User:app logs/a produce consume");
            succeed(cli, "acl remove app logs/a consume");
            assertThat(run(cli, "acl remove app logs/a consume").exitCode()).isEqualTo(2);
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
            assertThat(succeed(cli, "up 1 --restore " + backup))
                    .contains(
                            "user app", "rule app logs/a produce", "repeat each later revocation");
            assertThat(succeed(cli, "user list").lines()).containsExactly("app");
            assertThat(succeed(cli, "acl list")).containsPattern("app +logs/a +produce +stored");
        }
    }

    @Test
    void aTeamMovesInAndOutWhileANodeIsSilent(@TempDir Path folder) throws IOException {
        try (TestCli cli = TestCli.withQuickNodes(folder)) {
            succeed(cli, "up 3");
            Path list = Files.writeString(folder.resolve("acls.txt"), KafkaAclListTest.LIST);
            assertThat(run(cli, "acl import " + list).printed())
                    .contains("nothing was added: no request needs write on the group");
            Files.writeString(list, KafkaAclListTest.LIST.replace("WRITE", "READ"));
            assertThat(succeed(cli, "acl import " + list)).contains("2 that allow, 1 that deny");
            assertThat(run(cli, "acl add app * all").exitCode()).isEqualTo(2);
            succeed(cli, "acl add app logs/*,groups/* all");
            succeed(cli, "acl add app logs/payroll read --deny --host 10.0.0.8");
            assertThat(succeed(cli, "user add app"))
                    .contains("has the stored rule 'app logs/* all' already");
            assertThat(succeed(cli, "acl check app logs/payroll consume"))
                    .contains("allowed by the stored rule", "is for another host");
            Result denied = run(cli, "acl check app logs/payroll consume --host 10.0.0.8");
            assertThat(denied.exitCode()).isEqualTo(7);
            assertThat(denied.printed()).contains("'app logs/payroll deny consume from 10.0.0.8'");
            assertThat(run(cli, "acl remove app logs/payroll consume").printed())
                    .contains("it has 'app logs/payroll deny consume from 10.0.0.8'");
            succeed(cli, "acl add CN=other,O=shop logs/a read");
            succeed(cli, "acl add other logs/b read");
            assertThat(succeed(cli, "acl remove other --all"))
                    .contains(
                            "removed 'other logs/b consume'",
                            "'CN=other,O=shop logs/a consume' stays",
                            "'User:* logs/pay* consume' stays");

            succeed(cli, "kill 2");
            for (String command : List.of("acl remove app --all", "user delete app")) {
                Background.until(() ->
                        run(cli, "acl list")
                                .printed()
                                .lines()
                                .noneMatch(line -> line.contains("stale")));
                Result revoked = run(cli, command);
                assertThat(revoked.exitCode()).as(revoked.printed()).isEqualTo(3);
                assertThat(revoked.printed()).contains("have not confirmed it: node-2.");
                assertThat(run(cli, command).printed()).contains("may use older ones: node-2");
            }
            succeed(cli, "start 2");
            assertThat(succeed(cli, "acl list"))
                    .doesNotContain("have not confirmed")
                    .containsPattern("app +logs/payroll +deny consume from 10.0.0.8 +stored")
                    .doesNotContainPattern("app +(logs/\\*|groups/)");
        }
    }
}
