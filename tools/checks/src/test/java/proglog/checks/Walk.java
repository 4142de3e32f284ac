package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A test that goes through the course as a reader does: each next step is the command that the
/// last one named. Instead of thinking, this reader takes the solutions.
///
/// A walk is hundreds of commands. It fails when one of them stalls, which [Outcome] bounds, so the
/// timeout of the whole is only a backstop.
@Timeout(value = 3, unit = TimeUnit.HOURS)
abstract class Walk {

    final Path root = Repository.enclosing().root();

    @TempDir Path folder;
    Map<String, String> environment = Map.of();
    int port;

    @BeforeEach
    void prepare() throws IOException {
        port = FreePorts.firstOfARow();
        environment = new HashMap<>();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PROGLOG_LEARN", folder.resolve("reader").toString());
        environment.put("PROGLOG_CLUSTER_DIR", folder.resolve("cluster").toString());
        environment.put("PROGLOG_PORT", String.valueOf(port));
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        if (Files.exists(folder.resolve("cluster"))) {
            say("proglog", "down", "--delete");
        }
    }

    String learn(String... words) throws IOException, InterruptedException {
        return say("learn", words);
    }

    String say(String script, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(root.resolve(script).toString()));
        command.addAll(Arrays.asList(words));
        Outcome outcome = Outcome.of(folder, environment, command);
        assertThat(outcome.exitCode()).as(command + "\n" + outcome.printed()).isZero();
        return outcome.printed();
    }
}
