package proglog.cli.local;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.agent.Setting;
import proglog.cli.TestCli;
import proglog.cli.TestCli.Result;
import proglog.cli.node.ClusterPlan;
import proglog.cli.node.LocalClusters;
import proglog.consensus.EngineKind;

/// `proglog user`, without running nodes.
final class UserCommandTest {

    private TestCli cli;
    private Path file;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        cli = TestCli.in(folder.resolve("cluster"));
        file = folder.resolve("users");
    }

    private Result run(byte[] input, String words) {
        List<String> command = new ArrayList<>(List.of(("user " + words).split(" ")));
        command.replaceAll(word -> word.equals("FILE") ? "--file=" + file : word);
        return cli.run(new ByteArrayInputStream(input), command.toArray(String[]::new));
    }

    private Result run(String words) {
        return run("pencil\n".getBytes(UTF_8), words);
    }

    private String succeed(String words) {
        Result result = run(words);
        assertThat(result.exitCode()).as(result.printed()).isZero();
        return result.printed();
    }

    @Test
    void addsChangesListsAndDeletes() throws IOException {
        assertThat(succeed("add bob FILE")).contains("p, bob, logs/orders, produce", "chown");
        succeed("add ann FILE");
        List<String> before = Files.readAllLines(file);

        succeed("passwd bob FILE");
        assertThat(Files.readAllLines(file)).as("with the same password").isEqualTo(before);
        assertThat(run("pen".getBytes(UTF_8), "passwd User:bob FILE").printed())
                .contains(file.toString());
        assertThat(Files.readAllLines(file))
                .containsAll(before.subList(0, 2))
                .doesNotContain(before.get(2))
                .endsWith(before.getLast())
                .noneMatch(line -> line.contains("pencil"));
        assertThat(succeed("list FILE").lines()).containsExactly("ann", "bob");

        succeed("delete ann FILE");
        succeed("delete bob FILE");
        assertThat(succeed("list FILE")).isEmpty();
    }

    @Test
    void changesNoUserOfAStoppedLocalCluster() throws IOException {
        cli.directory().write(LocalClusters.plan(1, 9400));
        assertThat(succeed("list")).contains("the local cluster is stopped");

        for (String words : List.of("add ann", "passwd ann", "delete ann")) {
            Result result = run(words);
            assertThat(result.exitCode()).isOne();
            assertThat(result.printed()).contains("start it with");
        }
        assertThat(cli.directory().users()).doesNotExist();

        var plaintext = Map.of(Setting.KAFKA_PLAINTEXT, "true");
        cli.directory().write(new ClusterPlan(1, 9400, EngineKind.JRAFT, plaintext));
        assertThat(run("add bob").printed()).contains("passwords need Kafka's port with TLS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add ann FILE | user passwd changes the password",
                "passwd bob FILE | no user 'bob'",
                "delete bob FILE | no user 'bob'",
                "add team-* FILE | cannot be a user's name",
                "add bob pencil FILE | from the prompt",
                "add bob --password=pencil FILE | from the prompt",
                "add --password pencil bob FILE | from the prompt"
            })
    void aMistakeChangesNothing(String words, String message) throws IOException {
        succeed("add ann FILE");
        String before = Files.readString(file);

        Result result = run(words);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.printed()).contains(message).doesNotContain("pencil");
        assertThat(file).hasContent(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {" pën ", " pën \n", " pën \r\n", "\uFEFF pën \r\n"})
    void takesThePasswordWithoutWhatEditorsAdd(String input) throws IOException {
        assertThat(PasswordInput.read("ann", new ByteArrayInputStream(input.getBytes(UTF_8))))
                .isEqualTo(" pën ");
    }

    @Test
    void takesALineFromInputThatStaysOpen() throws IOException {
        try (PipedOutputStream typed = new PipedOutputStream();
                PipedInputStream in = new PipedInputStream(typed)) {
            typed.write("pencil\n".getBytes(UTF_8));

            assertThat(PasswordInput.read("ann", in)).isEqualTo("pencil");
        }
    }

    @Test
    void rejectsInputThatIsNotOneLineOfText() {
        for (byte[] input :
                List.of(
                        new byte[0],
                        "\n".getBytes(UTF_8),
                        "pen\npen\n".getBytes(UTF_8),
                        "pen".getBytes(UTF_16),
                        "x".repeat(100_000).getBytes(UTF_8))) {
            assertThat(run(input, "add ann FILE").exitCode()).isEqualTo(2);
        }
        assertThat(file).doesNotExist();
    }

    @Test
    void leavesAnotherKindOfFileAlone() throws IOException {
        assertThat(run("list FILE").printed()).contains("no file");
        Files.writeString(file, "p, root, *, produce\n");

        assertThat(run("add ann FILE").exitCode()).isEqualTo(1);
        assertThat(file).hasContent("p, root, *, produce");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aNewFileIsPrivateAndAnOldOneKeepsItsModeAndLinks() throws IOException {
        Path target = Files.createFile(file.resolveSibling("target"));
        Files.createSymbolicLink(file, target);
        succeed("add ann FILE");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("rw-------");

        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("r--r-----"));
        succeed("add bob FILE");

        assertThat(file).isSymbolicLink();
        assertThat(target).content().contains("\nbob ");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("r--r-----");
    }

    @Test
    void saysWhatElseTheOperatorMustDo() throws IOException {
        assertThat(succeed("add ann FILE"))
                .contains("in the ACL of every node", "<host>:<kafka-port>", "location=ca.pem")
                .endsWith("reloads it within a second\n");
        assertThat(succeed("add root FILE")).doesNotContain("chown");
    }

    @Test
    void anErrorKeepsItsReasonAfterANameWithALineFeed() {
        assertThat(run("add bob\nalice FILE").printed().lines())
                .singleElement()
                .asString()
                .contains("'bob\\u{a}alice' cannot be a user's name", "letters");
    }
}
