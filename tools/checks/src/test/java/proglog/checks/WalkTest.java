package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Walks through all stages, up to a cluster on the reader's classes.
@Tag("slow")
@Tag("longest")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launchers are called as shell scripts")
final class WalkTest extends Walk {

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
                        "guided-vote",
                        "atomix-raft",
                        "resolver",
                        "volumes")) {
            PageFolder.copy(folder.resolve("reader"), folder.resolve(stage));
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

    // MyRaft is the starter in this project, so only guided Raft can elect a leader.
    @Test
    @Timeout(600)
    void takesGuidedRaftToTheCluster() throws IOException, InterruptedException {
        learn("new");
        for (String stage : List.of("8a", "8b", "8c", "8d", "8e", "8f", "8g")) {
            learn("solution", stage, "--take");
            learn("check", stage);
        }

        assertThat(learn("cluster")).contains("your Raft elects the leader");
        Path words = Files.writeString(folder.resolve("words"), "what I wrote\n");
        say("proglog", "produce", words.toString());
        learn("cluster", "kill", "0");
        say("proglog", "produce", words.toString());
        assertThat(say("proglog", "consume")).isEqualTo("what I wrote\n".repeat(2));
    }
}
