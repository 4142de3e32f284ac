package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyCourse.MINE;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a reader wrote stays theirs when the course changes.
final class OlderFilesTest {

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void start() throws IOException {
        toy = ToyCourse.in(root);
        toy.learn("start", "3");
    }

    @Test
    void areToldApartFromThoseOfToday() throws IOException {
        toy.write(MINE, toy.read(MINE).replace("add(int a, int b)", "add(long a, long b)"));

        assertThat(toy.learn("check", "3.1"))
                .isEqualTo(
                        """
                        2
                        learn: ch03-toy/mine/proglog/toy/Calc.java is from before the course changed: task 3.1 writes add(int, int) now; ./learn update 3 puts your methods into the current starters
                        """);
    }

    @Test
    void mayHaveAnotherNumberForATask() throws IOException {
        toy.write(MINE, toy.read(MINE).replace("3.1", "3.7"));

        assertThat(toy.learn("check", "3.1")).contains("not written yet: Calc.java:6\n");
        toy.solve("3.7", "return b + a;");
        assertThat(toy.learn("check", "3.1")).startsWith("0\n");
    }

    @Test
    void nameATaskThatIsAPartOfAnother() {
        assertThat(toy.learn("check", "3.8"))
                .isEqualTo("2\nlearn: task 3.8 is part of task 3.4 now: ./learn check 3.4\n");
    }

    @Test
    void nameATypeThatWasRenamed() throws IOException {
        toy.solve("3.1", "return Syncs.add(a, b);");

        assertThat(toy.learn("check", "3.1"))
                .endsWith(
                        "symbol: variable Syncs. Syncs is called WriteState now; if you have not"
                            + " done so yet, ./learn update 3 puts your methods into the current"
                            + " starters\n");
    }

    @Test
    void nameAClassWithTasksThatWasRenamed() throws IOException {
        toy.write(
                "ch03-toy/mine/proglog/toy/LaterFrames.java",
                toy.read(MINE).replace("class Calc", "class LaterFrames"));

        assertThat(toy.learn("check", "3.1"))
                .isEqualTo(
                        """
                        2
                        learn: LaterFrames is called TornWriteCheck now; ./learn update 3 puts your methods into the current starters
                        """);
    }

    @Test
    void giveTheirMethodsToTheStartersOfToday() throws IOException {
        toy.solve("3.2", "return plus(a, a);");
        toy.write(
                MINE,
                toy.read(MINE)
                        .replace("3.2", "3.7")
                        .replaceFirst(
                                "}\\s*$",
                                "\n    static int plus(int a, int b) { return a + b; }\n}"));

        assertThat(toy.learn("update", "3"))
                .startsWith("0\nyour previous files are saved in ")
                .endsWith(
                        "\n"
                            + "ch03-toy/mine holds the current starters, with what you wrote for"
                            + " 3.2\n");

        assertThat(toy.read(MINE)).doesNotContain("3.7");
        assertThat(toy.read(MINE)).contains("TODO task 3.1", "return plus(a, a);", "int plus(");
        assertThat(toy.learn("check", "3.2")).startsWith("0\n");
    }
}
