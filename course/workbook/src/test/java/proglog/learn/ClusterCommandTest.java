package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./learn cluster`, with a `./proglog` that notes how it was called.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the note is made by a script for sh")
final class ClusterCommandTest {

    // What the provider of the reader's Raft is compiled against.
    private static final String RAFT_CORE =
            """
            package proglog.raft;

            public interface RaftCore {
                interface Factory {
                    RaftCore start(String id, PersistentState stored, RaftConfig config,
                            java.util.random.RandomGenerator random, long now);
                }
            }
            """;
    private static final Map<String, String> SOURCES =
            Map.of(
                    "proglog/raft/RaftCore.java", RAFT_CORE,
                    "proglog/raft/PersistentState.java",
                            "package proglog.raft; public class PersistentState {}",
                    "proglog/raft/RaftConfig.java",
                            "package proglog.raft; public class RaftConfig {}",
                    "proglog/raft/RaftDriver.java",
                            "package proglog.raft; public class RaftDriver { public static"
                                    + " RaftCore.Factory of(Runnable raft) { return null; } }",
                    "mylog/raft/MyRaft.java", "package mylog.raft; public class MyRaft {}");

    @TempDir private Path root;

    @Test
    void runsOnTheReadersRaftOnceItIsGreen() throws IOException {
        ToyCourse toy = withRaft();
        Path script =
                toy.write(
                        "proglog",
                        "#!/bin/sh\necho \"$PROGLOG_ENGINE $*\" > \"$(dirname \"$0\")/called\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));

        assertThat(toy.learn("cluster")).startsWith("2\n").contains("needs your Raft");

        Project.of(new Workbook(toy.course, InstantSource.system()))
                .route()
                .remember(Stage.called(toy.course, "elections"), Route.State.GREEN);

        assertThat(toy.learn("cluster")).contains("engine course: your Raft elects the leader");
        assertThat(toy.read("called")).isEqualTo("course up\n");
        assertThat(toy.learn("cluster", "kill", "0")).startsWith("0\n");
        assertThat(toy.read("called")).isEqualTo(" kill 0\n");
    }

    private ToyCourse withRaft() throws IOException {
        ToyCourse toy = ToyStages.in(root);
        toy.write(
                CourseMap.FILE,
                toy.read(CourseMap.FILE) + "main road\n8r elections 90\n8h machine 30 needs 8r\n");
        toy.write("ch08-raft/pom.xml", "");
        toy.write("ch08-raft/answer/mylog/consensus/Main.java", "");
        toy.write(
                "ch08-raft/README.md",
                """
                ### Stage elections: elect
                <!-- writes: src/main/java/mylog/raft/ -->
                ### Stage machine: apply
                """);
        for (Map.Entry<String, String> source : SOURCES.entrySet()) {
            toy.write(ToyStages.PROJECT + ProjectFiles.JAVA + source.getKey(), source.getValue());
        }
        return toy;
    }
}
