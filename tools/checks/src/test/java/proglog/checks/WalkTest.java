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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Goes through all stages as a reader does, up to a cluster on the reader's classes: each next
/// step is the command that the last one named. Instead of thinking, this reader takes the answers.
///
/// A walk is hundreds of commands. It fails when one of them stalls, which [Outcome] bounds, so the
/// timeout of the whole is only a backstop.
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("slow")
@Tag("longest")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launchers are called as shell scripts")
final class WalkTest {

    // What the last part says of its runs.
    private static final Map<String, String> PREDICTIONS =
            Map.of(
                    "one-log",
                    "stores 200 records",
                    "stale",
                    "`c` to append: NotHere",
                    "forgetful",
                    "13 bills",
                    "twins",
                    "8 bills",
                    "zombie",
                    "2 bills",
                    "half",
                    "sum is -30",
                    "markers",
                    "{ann=-30, eve=30}",
                    "twice",
                    "{ann=-60, eve=60}");

    private static final Pattern STAGE = Pattern.compile("next: stage ([\\w-]+),");

    private final Path root = Repository.enclosing().root();

    @TempDir private Path folder;
    private Map<String, String> environment = Map.of();

    @BeforeEach
    void prepare() throws IOException {
        environment = new HashMap<>();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PROGLOG_LEARN", folder.resolve("reader").toString());
        environment.put("PROGLOG_CLUSTER_DIR", folder.resolve("cluster").toString());
        environment.put("PROGLOG_PORT", String.valueOf(PageDirectory.freePorts()));
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        if (Files.exists(folder.resolve("cluster"))) {
            say("proglog", "down", "--delete");
        }
    }

    @Test
    void goesThroughTheStagesToTheCluster() throws IOException, InterruptedException {
        assertThat(learn("doctor")).contains("./learn new");

        assertThat(walkFrom(learn("new"))).contains("main road: ", "next: ./learn exam");
        assertThat(walkFrom(learn("start", "partitions"))).contains(" 11[#######]");
        for (var run : PREDICTIONS.entrySet()) {
            assertThat(learn("run", "11", run.getKey())).contains(run.getValue());
        }
        Path project = folder.resolve("reader/my-proglog");
        say("mvnw", "-B", "-q", "-f", project.toString(), "test");
        assertThat(walkFrom(learn("road", "full"))).contains("full road: ", "next: ./learn exam");

        assertThat(learn()).doesNotContainPattern("\\[#*\\.");
        assertThat(learn("cluster")).contains("your Raft elects the leader");
        Path words = Files.writeString(folder.resolve("words"), "what I wrote\n");
        say("proglog", "produce", words.toString());
        assertThat(say("proglog", "consume")).isEqualTo("what I wrote\n");
    }

    // The course's jar has a complete Raft, which must not stand in for the reader's.
    @Test
    @Timeout(600)
    void runsTheReadersRaftUnderMaven() throws IOException, InterruptedException {
        learn("new");
        learn("solution", "segments", "replicated-log", "--take");
        List<String> command = List.of("sh", "mvnw", "-B", "test", "-Dtest=Stage8iTest");

        Outcome outcome = Outcome.of(folder.resolve("reader/my-proglog"), environment, command);

        assertThat(outcome.printed()).contains("BUILD FAILURE", "stage elections");
    }

    // A project that lacks a class would end the check with 2, by a compiler error.
    @Test
    @Timeout(600)
    void leavesTheMainRoadAnywhere() throws IOException, InterruptedException {
        learn("new");
        for (String stage :
                List.of(
                        "compaction",
                        "authority",
                        "counters",
                        "atomix-gossip",
                        "atomix-raft",
                        "resolver",
                        "volumes")) {
            PageDirectory.copy(folder.resolve("reader"), folder.resolve(stage));
            Map<String, String> own = new HashMap<>(environment);
            own.put("PROGLOG_LEARN", folder.resolve(stage).toString());

            Outcome outcome =
                    Outcome.of(
                            folder, own, List.of(root.resolve("learn").toString(), "check", stage));

            assertThat(outcome.printed()).contains("new to your project", "FAILED");
            assertThat(outcome.exitCode()).as(outcome.printed()).isEqualTo(1);
        }
    }

    // Returns what the last check said.
    private String walkFrom(String first) throws IOException, InterruptedException {
        String said = first;
        for (Matcher next = STAGE.matcher(said); next.find(); next = STAGE.matcher(said)) {
            String stage = next.group(1);
            assertThat(said).doesNotContain(stage + " needs ");
            learn("solution", stage, "--take");
            said = learn("check", stage);
            assertThat(said).contains("green: stage " + stage);
        }
        return said.contains("next: ./learn check") ? walkFrom(learn("check")) : said;
    }

    private String learn(String... words) throws IOException, InterruptedException {
        return say("learn", words);
    }

    private String say(String script, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(root.resolve(script).toString()));
        command.addAll(Arrays.asList(words));
        Outcome outcome = Outcome.of(folder, environment, command);
        assertThat(outcome.exitCode()).as(command + "\n" + outcome.printed()).isZero();
        return outcome.printed();
    }
}
