package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;
import static proglog.learn.ToyStages.SUM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What `check` and `hint` say: about wrong code, and about words that they do not know.
final class ChecksTest {

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
    }

    @Test
    void showsTheFirstFailureInPlainWords() {
        assertThat(toy.learn("check", "3"))
                .startsWith("1\nstage sum: add\nFAILED  adds\n        expected: <4> but was: <0>\n")
                .contains(
                        "asked for in Stage3aTest.java:",
                        "read again: ch03-toy/README.md, Stage sum: add\n",
                        "stuck? ./learn hint sum\n");
    }

    @Test
    void givesOneHintMoreEachTime() {
        assertThat(toy.learn("hint", "sum")).contains("hint 1 of 3", "\none\n");
        assertThat(toy.learn("hint", "sum")).contains("hint 2 of 3", "\ntwo\n");
        assertThat(toy.learn("hint", "sum")).contains("hint 3 of 3", "that was the last");
        assertThat(toy.learn("hint", "sum")).contains("hint 3 of 3");
        assertThat(toy.learn("hint", "sum", "1")).contains("hint 1 of 3");
        assertThat(toy.learn("hint", "sum", "4")).isEqualTo("2\nlearn: there are hints 1 to 3\n");
    }

    @Test
    void listsTheStagesOfAChapterForACodeThatItLacks() {
        for (String command :
                List.of("check", "hint", "solution", "start", "run", "break", "prove")) {
            assertThat(toy.learn(command, "3.2"))
                    .startsWith("2\nlearn: there is no stage 3.2; ")
                    .endsWith("; chapter 3 has sum, image, pods, extra-sum\n");
        }
    }

    @Test
    void rejectsWordsThatItDoesNotKnow() {
        assertThat(toy.learn("start", "2"))
                .isEqualTo("2\nlearn: there is no chapter '2'; there are 3\n");
        assertThat(toy.learn("chekc")).startsWith("2\nlearn: unknown command 'chekc'");
        assertThat(toy.learn("check", "sum", "pods"))
                .startsWith("2\nlearn: 'pods' is an unexpected argument");
        assertThat(toy.learn("solution", "--take")).startsWith("2\nlearn: --take needs a stage");
    }

    @Test
    void replacesNoFileThatItCannotSave() throws IOException {
        toy.write(".learn/backups", "a file where a folder is to be");

        assertThat(toy.learn("solution", "sum", "--take"))
                .startsWith("2\nlearn: a file operation failed: ")
                .hasLineCount(2);
        assertThat(toy.read(PROJECT + SUM)).isEqualTo(ToyStages.type("Sum", 0));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links and modes are those of POSIX")
    void keepsTheLinkToAFileThatItReplacesAndItsMode() throws IOException {
        Path link = root.resolve(PROJECT + SUM);
        Path elsewhere = Files.move(link, root.resolve("Sum.java"));
        Files.setPosixFilePermissions(elsewhere, PosixFilePermissions.fromString("rw-r-----"));
        Files.createSymbolicLink(link, elsewhere);

        toy.learn("solution", "sum", "--take");

        assertThat(elsewhere).hasContent(ToyStages.type("Sum", 4));
        assertThat(Files.getPosixFilePermissions(elsewhere))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }
}
