package proglog.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.node.SuppliedAcl;
import proglog.grpc.cli.Terminal;

/// What a command learns from its environment.
final class CommandContextTest {

    private static CommandContext with(Map<String, String> environment) {
        return new CommandContext(
                environment,
                new Terminal(InputStream.nullInputStream(), new ByteArrayOutputStream()));
    }

    @Test
    void ignoresEmptyVariables() {
        CommandContext some = with(Map.of("ONE", "1", "NONE", ""));

        assertThat(some.variable("ONE")).contains("1");
        assertThat(some.variable("NONE")).isEmpty();
        assertThat(some.variable("OTHER")).isEmpty();
    }

    @Test
    void theClusterIsInTheProjectByDefault() {
        Path home = Path.of("project").toAbsolutePath();
        Path elsewhere = Path.of("elsewhere").toAbsolutePath();

        assertThat(with(Map.of("PROGLOG_HOME", home + "/x/..")).home()).isEqualTo(home);
        assertThat(with(Map.of("PROGLOG_HOME", home.toString())).clusterDirectory())
                .isEqualTo(home.resolve("local-cluster"));
        assertThat(with(Map.of("PROGLOG_CLUSTER_DIR", "x/../elsewhere")).clusterDirectory())
                .isEqualTo(elsewhere);
    }

    @ParameterizedTest
    @CsvSource({"9400, 9400", "tcp://10.0.0.1:9400, 8400"})
    void takesOnlyANumberAsThePort(String variable, int port) {
        assertThat(with(Map.of("PROGLOG_PORT", variable)).defaultPort()).isEqualTo(port);
    }

    @Test
    void anInstalledProgramKnowsItsName() {
        assertThat(with(Map.of("PROGLOG_PROGRAM", "proglog")).program()).contains("proglog");
    }

    @Test
    void theSuppliedAclIsThatOfTheProject() {
        assertThat(SuppliedAcl.of(with(Map.of())).folder())
                .isEqualTo(Path.of("broker/topics/acl").toAbsolutePath());
    }
}
