package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;
import static proglog.learn.ToyStages.SUM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `./learn break`: a bug in a copy of the model answer.
final class BreakCommandTest {

    private static final String COPY = ".learn/broken/3/";
    private static final String MISTAKE =
            """
            says: expected
            rule: the sum is four
            in: %s.java
            <<<<
            return 4;
            ====
            return %s;
            >>>>
            """;

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
        toy.write("course/stages/mistakes/3a-adds-one.txt", MISTAKE.formatted("Sum", 5));
        toy.write("course/stages/mistakes/3a-adds-two.txt", MISTAKE.formatted("Sum", 6));
        toy.write("course/stages/mistakes/3b-adds-three.txt", MISTAKE.formatted("Extra", 7));
    }

    @Test
    void plantsABugChecksTheFixAndRevealsTheBug() throws IOException {
        assertThat(toy.learn("break", "3").replace('\\', '/'))
                .startsWith("0\n")
                .contains("stage sum", COPY + SUM)
                .doesNotContain("adds", "four");
        assertThat(toy.read(COPY + SUM)).isEqualTo(ToyStages.type("Sum", 5));
        assertThat(toy.learn("break", "3", "check"))
                .startsWith("1\nstill wrong, in stage sum\n")
                .contains("expected: <4> but was: <5>");

        toy.write(COPY + SUM, "half a class {");
        assertThat(toy.learn("break", "3", "check")).startsWith("2\n").contains("Sum.java:1");

        toy.write(COPY + SUM, ToyStages.type("Sum", 4));
        assertThat(toy.learn("break", "3", "check")).startsWith("0\nfixed");

        assertThat(toy.learn("break", "3", "over"))
                .startsWith("0\nthe bug in stage sum: adds one\nthe lesson says: the sum is four\n")
                .contains("==== Sum.java\n- return 4;\n+ return 5;\n");
        assertThat(toy.learn("break", "3", "over")).startsWith("2\nlearn: chapter 3 is not broken");
    }

    @Test
    void leavesTheReadersProjectAndItsStagesAlone() throws IOException {
        ProjectFiles before = ProjectFiles.readAll(root.resolve(PROJECT), "");

        toy.learn("break", "3");
        toy.write(COPY + SUM, ToyStages.type("Sum", 4));
        assertThat(toy.learn("break", "3", "check")).startsWith("0\n");

        assertThat(ProjectFiles.readAll(root.resolve(PROJECT), "")).isEqualTo(before);
        assertThat(toy.learn()).contains("0 of 3 stages");
        assertThat(toy.learn("check", "3")).contains("but was: <0>");
    }

    @Test
    void keepsTheReadersFixUntilTheExerciseIsOverAndThenSavesIt() throws IOException {
        toy.learn("break", "3");
        toy.write(COPY + SUM, "my fix");

        assertThat(toy.learn("break", "extra-sum")).startsWith("0\nchapter 3 is still broken");
        assertThat(toy.read(COPY + SUM)).isEqualTo("my fix");

        toy.learn("break", "3", "over");
        assertThat(toy.learn("break", "3")).contains("the previous copy is saved in");
        assertThat(toy.read(COPY + SUM)).isEqualTo(ToyStages.type("Sum", 6));
        assertThat(Folders.list(root.resolve(".learn/backups/project")).getFirst().resolve(SUM))
                .hasContent("my fix");
    }

    @Test
    void letsTheStagesOfAChapterTakeTurns() throws IOException {
        toy.write("course/stages/map.txt", "3a sum 1\n3b extra-sum 1\n3c image 1\n3d pods 1\n");
        toy.write("course/stages/mistakes/3a-a-warning.txt", "warns: is open\n");
        toy.write("course/stages/mistakes/3c-needs-docker.txt", "says: no Java\n");

        for (String bug : List.of("adds one", "adds three", "adds two", "adds three", "adds one")) {
            toy.learn("break", "3");
            assertThat(toy.learn("break", "3", "over")).contains(": " + bug + "\n");
        }
    }

    @Test
    void breaksANamedStageWithoutAProject() throws IOException {
        Files.move(root.resolve(PROJECT), root.resolve("elsewhere"));

        assertThat(toy.learn("break", "extra-sum")).startsWith("0\n").contains("Extra.java");
        assertThat(toy.learn("break", "extra-sum", "check")).contains("but was: <7>");
        assertThat(root.resolve(PROJECT)).doesNotExist();
    }

    @Test
    void plantsAnotherBugIfTheCopyOrTheMistakeIsGone() throws IOException {
        toy.learn("break", "3");
        Folders.emptied(root.resolve(COPY));
        assertThat(toy.learn("break", "3", "check")).contains("./learn break 3 plants a bug");

        toy.learn("break", "3");
        Files.delete(root.resolve("course/stages/mistakes/3a-adds-two.txt"));
        toy.learn("break", "3");

        assertThat(toy.read(COPY + SUM)).isEqualTo(ToyStages.type("Sum", 5));
    }

    @Test
    void saysWhatItCannotDo() {
        assertThat(toy.learn("break")).startsWith("2\nlearn: name a chapter or a stage");
        assertThat(toy.learn("break", "pods")).startsWith("2\nlearn: there is no bug to plant");
        assertThat(toy.learn("break", "3", "again"))
                .startsWith("2\n")
                .contains("'check' and 'over'");
    }
}
