package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;
import static proglog.learn.ToyStages.SUM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StagesTest {

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
    }

    @Test
    void printsTheScoreAndGoesPastASideTrip() throws IOException {
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 4));

        assertThat(toy.learn("check", "3a"))
                .startsWith("0\ngreen: stage sum, add (its one test)\n  score: 2 syncs\n")
                .contains(
                        "side trip: stage extra-sum, add elsewhere",
                        "next: stage image, build an image");
        assertThat(toy.learn())
                .contains("main road: 1 of 3 stages, about 2 hours to go\n  3[#..]\n");
    }

    @Test
    void blamesTheStageWhoseCodeHasBrokenAnEarlierOneUnlessTheChecksAreStricter()
            throws IOException {
        String lesson = toy.read("ch03-toy/README.md");
        toy.write("ch03-toy/README.md", lesson.replace("<!-- writes: Extra.java -->", ""));
        toy.write("course/stages/map.txt", "3a sum 1\n3b extra-sum 1\n3c image 1\n3d pods 1\n");
        toy.learn("solution", "3a", "--take");
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 5));

        assertThat(toy.learn("check", "3b"))
                .startsWith("1\n")
                .contains("changed for stage extra-sum", "./learn hint extra-sum");
        assertThat(toy.learn()).contains("next: stage extra-sum");

        toy.write("course/stages/mistakes/3a-five.txt", "");
        assertThat(toy.learn("check"))
                .contains("stricter since stage sum was green", "./learn hint sum");
    }

    @Test
    void offersTheAnswerOfASkippedStageThatTheReadersCodeCalls() throws IOException {
        toy.write("course/stages/map.txt", "3a sum 1\n3b extra-sum 1\n3c image 1\n3d pods 1\n");
        String blank = "throw new UnsupportedOperationException(\"stage sum\");";
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 0).replace("return 0;", blank));
        String extra = PROJECT + SUM.replace("Sum", "Extra");
        assertThat(toy.learn("check", "3b")).startsWith("1\n").doesNotContain("needs");

        toy.write(extra, ToyStages.type("Extra", 0).replace("0;", "Sum.value();"));
        assertThat(toy.learn("check", "3b"))
                .contains(
                        "not written yet: Sum.java:1",
                        "stage extra-sum needs sum",
                        "./learn solution sum --take");
    }

    @Test
    void startsAChapterAtItsFirstStage() {
        toy.learn("start", "pods");

        assertThat(toy.learn("start", "3")).startsWith("0\n").contains("next: stage sum");
    }

    @Test
    void neverCountsACheckThatCouldNotRunAsGreen() {
        assertThat(toy.learn("solution", "3", "--take")).contains("not checked yet: Stage image");

        assertThat(toy.learn("check", "3"))
                .startsWith("2\n")
                .contains("not checked: stage image, build an image\n  no Docker\n")
                .contains("(its one test)\n  its optional part was not checked: no cluster\n")
                .contains("next: ./learn exam");
        assertThat(toy.learn("status")).contains("3[#!#]");
        assertThat(toy.learn("prove", "3c"))
                .startsWith("1\nnot checked: stage image")
                .contains("not proven");
    }

    @Test
    void takesOnlyTheFilesOfTheStage() throws IOException {
        toy.write(PROJECT + SUM, "mine");

        assertThat(toy.learn("solution", "3d", "--take")).contains("your previous files are saved");

        assertThat(root.resolve(PROJECT + "k8s").toFile().list()).containsExactly("set.yaml");
        assertThat(toy.read(PROJECT + SUM)).isEqualTo("mine");
        assertThat(toy.read(PROJECT + "Dockerfile")).isEqualTo("# yours\n");
        toy.write(PROJECT + "k8s/set.yaml", "replicas: 5\n");
        assertThat(toy.learn("status")).contains("[..?]");
    }

    @Test
    void anEarlierAnswerHasTheFilesThatItDoesNotStoreButNoneOfALaterStage() throws IOException {
        toy.write("ch03-toy/README.md", toy.read("ch03-toy/README.md").replaceAll("<!--.*", ""));
        toy.write("course/stages/map.txt", "3a sum 1\n3b extra-sum 1\n3c image 1\n3d pods 1\n");
        toy.write("ch03-toy/stages/3b/Sum.java", ToyStages.type("Sum", 1));
        toy.write("ch03-toy/stages/3c/Carry.java", ToyStages.type("Carry", 2));

        assertThat(answer("3a")).containsExactly("Extra 0", "Main 4", "Sum 0");
        assertThat(answer("3b")).containsExactly("Extra 0", "Main 4", "Sum 1");
        assertThat(answer("3c")).containsExactly("Carry 2", "Extra 0", "Main 4", "Sum 1");
        assertThat(answer("3d")).containsExactly("Extra 4", "Main 4", "Sum 4");
        assertThat(toy.learn("solution", "3c")).contains("class Carry").doesNotContain("class Sum");
    }

    // The name and the value of each class.
    private List<String> answer(String code) {
        Course course = new Course(root, root);
        return new Answers(course)
                .of(Stage.called(course, code)).texts().values().stream()
                        .map(text -> text.replaceAll(".*class (\\w+).*return (\\d).*", "$1 $2"))
                        .toList();
    }

    @Test
    void takesASharedClassWithALaterStageOnlyIfItIsBlank() throws IOException {
        String lesson = toy.read("ch03-toy/README.md");
        toy.write("ch03-toy/README.md", lesson.replace("Extra.java", "Extra.java +Sum.java"));
        toy.write(PROJECT + SUM, "/// As an earlier release said it.\n" + ToyStages.type("Sum", 0));
        toy.learn("solution", "3b", "--take");
        assertThat(toy.read(PROJECT + SUM)).isEqualTo(ToyStages.type("Sum", 4));

        toy.write(PROJECT + SUM, "mine");
        toy.learn("solution", "3b", "--take");
        assertThat(toy.read(PROJECT + SUM)).isEqualTo("mine");

        toy.learn("solution", "3a", "--take");
        assertThat(toy.read(PROJECT + SUM)).isEqualTo(ToyStages.type("Sum", 4));
    }

    @Test
    void countsNoNewCheckOfAStageForThePartThatWasSplitOff() throws IOException {
        toy.write(
                "course/stages/map.txt",
                "3a sum 1\n3b extra-sum 1 from 3a\n3c image 1\n3d pods 1\n");
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3bTest.java"));
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 4));

        assertThat(toy.learn("check", "3a")).contains("green: stage sum", "next: stage extra-sum");
    }

    @Test
    void addsNewStagesBeforeItTakesAnAnswerAndBringsNoDeletedManifestBack() throws IOException {
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3cTest.java"));
        Files.delete(root.resolve(PROJECT + "Dockerfile"));
        Files.delete(root.resolve(PROJECT + "k8s/deployment.yaml"));

        assertThat(toy.learn("solution", "3a", "--take"))
                .contains("  added Dockerfile\n", "new to your project: stage image\n");

        assertThat(root.resolve(PROJECT + "k8s")).isEmptyDirectory();
    }

    @Test
    void provesAMistakeInAFileThatIsNotJava() throws IOException {
        toy.write("docker", "");
        writeRules("The image must\nhave `Java`.", "rule: image must have Java\n");

        assertThat(toy.learn("prove", "3c")).isEqualTo("0\nstage image: 1 mistakes, proven\n");
    }

    @Test
    void tiesEachMistakeToARuleAndEachRuleToAMistake() throws IOException {
        writeRules("It must be small. Our advice: it must be new.", "rule: image must have Java\n");
        Stage stage = Stage.called(toy.course, "3c");

        assertThat(new Rules(stage, Mistake.of(root, stage)).problems())
                .containsExactly(
                        "3c-has-no-java should quote at least 4 words of its lesson, not: image"
                                + " must have Java",
                        "no mistake of stage image breaks the rule: It must be small.");
        assertThat(new Rules(stage, List.of(new Mistake("3c-mute", ""))).problems())
                .contains("3c-mute has no line 'rule: '");
    }

    @Test
    void letsAMistakeQuoteOnlyItsOwnPageAndTheEarlierOnesOfItsRoad() throws IOException {
        String lesson = toy.read("ch03-toy/README.md");
        toy.write(
                "ch03-toy/README.md",
                lesson.replaceFirst("(?s)### Stage image.*", "a rule of page one"));
        toy.write("ch03-toy/2-image/README.md", "### Stage image: build\na rule of page two");
        toy.write("ch03-toy/3-more/README.md", "a rule of page three");
        toy.write("ch03-toy/full-road/README.md", "### Stage pods: deploy\na rule of page four");

        assertThat(quotablePages("image")).containsExactly("one", "two");
        assertThat(quotablePages("pods")).containsExactly("four");
    }

    private List<String> quotablePages(String name) {
        Stage stage = Stage.called(toy.course, name);
        return Stream.of("one", "two", "three", "four")
                .filter(page -> {
                    Mistake mistake = new Mistake("quotes", "rule: a rule of page " + page);
                    return new Rules(stage, List.of(mistake)).problems().isEmpty();
                })
                .toList();
    }

    @Test
    void provesOnlyTheNamedMistakesAndReportsAGreenOne() throws IOException {
        String mistake = "says: expected\nin: Sum.java\n<<<<\n4\n====\n%s\n>>>>\n";
        toy.write("course/stages/mistakes/3a-five.txt", mistake.formatted("5"));
        toy.write("course/stages/mistakes/3a-four.txt", mistake.formatted("2 + 2"));
        toy.write("course/stages/mistakes/3a-other.txt", mistake.formatted("{"));

        assertThat(toy.learn("prove", "3a-five", "3a-four"))
                .isEqualTo(
                        """
                        1
                        3a-four, in stage sum should fail with 'expected':
                        green
                        stage sum: 2 mistakes, 1 problems
                        """);
        assertThat(toy.learn("prove", "3a-six")).startsWith("2\n").contains("no mistake 3a-six");
    }

    @Test
    void leavesAStageGreenThatWarnsAndProvesThatOnlyMistakesWarn() throws IOException {
        String test = "src/test/java/mylog/toy/Stage3aTest.java";
        String warning =
                """
                package mylog.toy;
                class Stage3aTest {
                    @org.junit.jupiter.api.Test
                    void adds(org.junit.jupiter.api.TestReporter reporter) {
                        if (Sum.value() != 5) {
                            reporter.publishEntry("warning", "It is open.\\nClose it.");
                        }
                    }
                }
                """;
        toy.write(PROJECT + test, warning);
        toy.write("course/stages/starter/" + test, warning);
        String mistake = "warns: is open\nin: Sum.java\n<<<<\n4\n====\n%s\n>>>>\n";
        toy.write("course/stages/mistakes/3a-five.txt", mistake.formatted("5"));
        toy.write("course/stages/mistakes/3a-six.txt", mistake.formatted("6"));

        assertThat(toy.learn("check", "3a"))
                .startsWith("0\ngreen: stage sum")
                .contains("\n  warning: It is open.\n    Close it.\n");
        assertThat(toy.learn("prove", "3a-five", "3a-six"))
                .isEqualTo(
                        """
                        1
                        3a-five, in stage sum should warn with 'is open':
                        no warning
                        stage sum: 2 mistakes, 1 problems
                        """);
        assertThat(toy.learn("prove", "--answers", "3a"))
                .startsWith("1\nthe answer, in stage sum should get no warning:");
    }

    @Test
    void provesEachWorkedStepOnWhatTheStepsBeforeItHaveLeft() throws IOException {
        String steps =
                """
                <!-- step, green up to sum: 1.diff -->
                <!-- step, green up to sum: 2.diff -->
                <!-- step, green up to extra-sum: Extra.java -->
                """;
        String lesson = toy.read("ch03-toy/README.md");
        toy.write(
                "ch03-toy/README.md", lesson.replace("### Stage image", steps + "### Stage image"));
        toy.write("ch03-toy/stages/3b/Extra.java", ToyStages.type("Extra", 4));
        toy.write("ch03-toy/stages/3b/1.diff", "@@ Sum.java: value @@\n-4\n+2 + 2\n");
        toy.write("ch03-toy/stages/3b/2.diff", "@@ Sum.java: value @@\n-2 + 2\n+5\n");

        assertThat(toy.learn("prove", "--answers", "3b"))
                .startsWith("1\nstep 2 of extra-sum, in stage sum should be green:")
                .endsWith("1 problems\n");
    }

    private void writeRules(String prose, String quote) throws IOException {
        String lesson = toy.read("ch03-toy/README.md");
        toy.write(
                "ch03-toy/README.md",
                lesson.replace("Dockerfile -->", "Dockerfile -->\n\n" + prose));
        toy.write(
                "course/stages/mistakes/3c-has-no-java.txt",
                "says: has no Java\n"
                        + quote
                        + "in: Dockerfile\n<<<<\njava\n====\nscratch\n>>>>\n");
    }

    @Test
    void letsNoStageBlockAnotherThatDoesNotNeedIt() throws IOException {
        toy.write(PROJECT + SUM, ToyStages.type("Sum", 4));
        toy.write(PROJECT + SUM.replace("Sum", "Extra"), "half a class {");

        assertThat(toy.learn("check", "3a"))
                .startsWith(
                        "0\n"
                                + "left out: stage extra-sum, which is not needed here; it does not"
                                + " compile")
                .contains("green: stage sum");
        assertThat(toy.learn("check", "3b")).startsWith("2\n").contains("Extra.java:1");

        toy.write(PROJECT + SUM, "half a class {");
        assertThat(toy.learn("check", "3c")).startsWith("2\n").contains("Sum.java:1");
    }

    @Test
    void findsAStageThatNeedsMoreThanTheMapSays() throws IOException {
        toy.write(
                "ch03-toy/answer/mylog/toy/Extra.java",
                "package mylog.toy; class Extra { static int value() { return Sum.value(); } }");
        assertThat(toy.learn("prove", "3b")).startsWith("0\n");

        toy.write("course/stages/map.txt", "3a sum 1\n3b extra-sum 1\n3c image 1\n3d pods 1\n");

        assertThat(toy.learn("prove", "3b"))
                .startsWith("1\nthe answer with only what the map says");
    }
}
