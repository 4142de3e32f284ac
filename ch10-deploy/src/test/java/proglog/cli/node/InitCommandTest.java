package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.agent.AgentConfig;
import proglog.agent.Configuration;
import proglog.agent.Setting;
import proglog.cli.TestCli;

/// The settings file that `proglog init` writes.
final class InitCommandTest {

    private final Path folder;
    private final Path file;
    private final TestCli cli;

    InitCommandTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.file = folder.resolve("node").resolve("proglog.yaml");
        this.cli = TestCli.in(folder.resolve("cluster"));
    }

    @Test
    void writesAllThatANodeOnItsOwnMachineNeeds() throws IOException {
        String printed =
                init(
                                "--node-name=a",
                                "--advertise-addr=10.0.0.1",
                                "--start-join-addrs=10.0.0.2, c.example:9401",
                                "--bootstrap",
                                "--retain-age=90d")
                        .printed();

        Configuration settings =
                Configuration.read(Map.of(Setting.CONFIG_FILE, file.toString()), Map.of());
        AgentConfig node = AgentConfig.of(settings);
        assertThat(node.node().self().raftAddress()).isEqualTo("10.0.0.1:8402");
        assertThat(node.node().membership().join())
                .containsExactly("10.0.0.2:8401", "c.example:9401");
        assertThat(node.node().mayBegin()).isTrue();
        assertThat(node.data()).isEqualTo(folder.resolve("node/data"));
        assertThat(node.access().policy())
                .exists()
                .isEqualTo(folder.resolve("node/acl/policy.csv"));
        assertThat(settings.given(Setting.BIND_ADDR).text()).isEqualTo("0.0.0.0");
        assertThat(file)
                .content()
                .contains("\nretain-age: 90d\n", "\n#retain-bytes: 0\n")
                .contains("# name of this node, unique in the cluster");
        assertThat(printed)
                .startsWith("wrote " + file)
                .contains("./proglog certs node a --host 10.0.0.1")
                .endsWith("next: ./proglog serve --config-file %s\n".formatted(file));
    }

    @Test
    void aNodeAloneStartsACluster() throws IOException {
        assertThat(init().exitCode()).isZero();

        assertThat(file).content().contains("\nbootstrap: true\n").doesNotContain("\nbind-addr");
    }

    @Test
    void overwritesNothing() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "rpc-port: 1\n");

        assertThat(init())
                .isEqualTo(
                        new TestCli.Result(
                                1,
                                "proglog: %s exists and is not overwritten\n".formatted(file),
                                ""));
        assertThat(file).hasContent("rpc-port: 1");
    }

    @ParameterizedTest
    @CsvSource({
        "--node-name=a b, node-name is 'a b'",
        "--start-join-addrs=b, --advertise-addr is missing",
        "--retain-age=90, retain-age is '90'"
    })
    void writesNothingInvalid(String option, String reason) {
        assertThat(init(option)).satisfies(result -> assertThat(result.exitCode()).isEqualTo(2));
        assertThat(init(option).printed()).startsWith("proglog: " + reason);
        assertThat(file).doesNotExist();
    }

    @Test
    void aNodeThatJoinsDoesNotBootstrap() {
        Map<Setting, String> given =
                Map.of(
                        Setting.BIND_ADDR, "10.0.0.1",
                        Setting.GOSSIP_PORT, "x",
                        Setting.START_JOIN_ADDRS, "b");

        assertThat(new HostSettings(given, folder).all())
                .containsEntry(Setting.BOOTSTRAP, "false")
                .containsEntry(Setting.START_JOIN_ADDRS, "b");
    }

    private TestCli.Result init(String... options) {
        String[] words = new String[options.length + 3];
        words[0] = "init";
        words[1] = "--config-file";
        words[2] = file.toString();
        System.arraycopy(options, 0, words, 3, options.length);
        return cli.run(words);
    }
}
