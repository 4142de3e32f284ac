package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;
import static proglog.learn.ToyStages.SUM;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a reader of the tasks and of guided Raft has stored with a release up to 6a2e5a0e.
final class EarlierReaderTest {

    private static final String MINE = "ch03-toy/mine/proglog/toy/Calc.java";
    private static final String CALC = "class Calc { @Task(\"3.1\") int add() { return 4; } }";
    private static final String PROGRESS = ".learn/progress.properties";
    private static final List<String> ENTRIES =
            List.of(
                    "at=3.2",
                    "green.3.1=5e2f1a",
                    "green.8.7=77c0de",
                    "hint.3.2=2",
                    "break.on.3=3.1-subtracts",
                    "break.kept.3=-",
                    "break.turn.3=1",
                    "green.8a=9f0e6c55",
                    "caught.8a=0",
                    "stages.road=first");

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
        toy.write(MINE, CALC);
    }

    @Test
    void keepsTheGreenStagesAndTheEntriesOfTasks() throws IOException {
        toy.learn("solution", "sum", "--take");
        toy.write(PROGRESS, toy.read(PROGRESS) + String.join("\n", ENTRIES) + "\n");

        assertThat(toy.learn("status")).startsWith("0\n").contains("3[#..]", "next: stage image");
        assertThat(toy.learn("check", "sum")).startsWith("0\ngreen: stage sum");
        assertThat(toy.learn("break", "3", "over")).startsWith("2\nlearn: chapter 3 is not broken");

        assertThat(toy.read(PROGRESS).lines()).containsAll(ENTRIES);
    }

    @Test
    void leavesMineAsItIs() throws IOException {
        toy.write("course/stages/mistakes/3a-five.txt", "in: Sum.java\n<<<<\n4\n====\n5\n>>>>\n");

        for (String command :
                List.of(
                        "start 3",
                        "solution sum --take",
                        "check sum",
                        "break 3",
                        "break 3 over",
                        "road full")) {
            assertThat(toy.learn(command.split(" ", -1))).as(command).startsWith("0\n");
        }
        for (String command : List.of("reset 3.1", "update 3", "carry 3", "solution 3.1 --take")) {
            assertThat(toy.learn(command.split(" ", -1))).as(command).startsWith("2\nlearn: ");
        }

        assertThat(ProjectFiles.readAll(root.resolve("ch03-toy/mine"), "ch03-toy/mine/"))
                .isEqualTo(ProjectFiles.NONE.with(MINE, CALC));
    }

    @Test
    void savesTheFilesOfGuidedRaftOnceAndChecksTheProjectWithoutThem() throws IOException {
        ProjectFiles guided =
                ProjectFiles.NONE
                        .with(
                                "src/main/java/proglog/raft/Follower.java",
                                "package proglog.raft;\nimport proglog.Task;\nclass Follower {}\n")
                        .with(
                                "src/test/java/proglog/raft/Stage8aTest.java",
                                "class Stage8aTest { proglog.raft.Follower follower; }");
        guided.writeTo(root.resolve(PROJECT));
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 4));

        assertThat(toy.learn("check", "sum"))
                .startsWith("0\nthe course has no guided Raft any more; its files are saved in")
                .contains("green: stage sum");
        assertThat(toy.learn("check", "sum")).startsWith("0\ngreen: stage sum");

        assertThat(Folders.list(root.resolve(".learn/backups/project")))
                .singleElement()
                .satisfies(backup -> assertThat(ProjectFiles.read(backup, "")).isEqualTo(guided));
    }
}
