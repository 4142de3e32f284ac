package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./learn cluster`, with a `./proglog` that notes how it was called.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the note is made by a script for sh")
final class ClusterCommandTest {

    private static final String ELECTION =
            """
            package proglog.raft;

            public final class Election {
                @interface Task { String value(); }

                @Task("3.3")
                public static int votes() {
                    return 2;
                }
            }
            """;

    @TempDir private Path root;

    @Test
    void runsOnTheReadersRaftOnceSomeOfItIsWritten() throws IOException {
        ToyCourse toy = ToyCourse.in(root);
        toy.write("ch03-toy/src/main/java/proglog/raft/Election.java", ELECTION);
        Path script =
                toy.write(
                        "proglog",
                        "#!/bin/sh\necho \"$PROGLOG_ENGINE $*\" > \"$(dirname \"$0\")/called\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        toy.learn("start", "3");

        assertThat(toy.learn("cluster")).startsWith("0\n").doesNotContain("your Raft");
        assertThat(toy.read("called")).isEqualTo(" up\n");

        String own = "ch03-toy/mine/proglog/raft/Election.java";
        toy.write(own, ELECTION.replace("return 2;", "return 1 + 1;"));

        assertThat(toy.learn("cluster")).contains("engine course: your Raft elects the leader");
        assertThat(toy.read("called")).isEqualTo("course up\n");
        assertThat(toy.learn("cluster", "kill", "0")).startsWith("0\n");
        assertThat(toy.read("called")).isEqualTo(" kill 0\n");
    }
}
