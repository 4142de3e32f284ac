package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The next step on a road. No check runs: a stage is noted as a check would note it.
final class RoadTest {

    private static final String MAP =
            """
            main road
            3a sum  30
            8r elections  90
            8w snapshots  60  needs 8r
            8h machine  30  needs 3a 8r

            full road
            3c image  60  needs 3a
            3d pods  45  needs 3c  from 3c

            side trip: elsewhere
            3b extra-sum  20  needs 3a
            """;

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
        toy.write("course/stages/map.txt", MAP);
        toy.write("ch08-raft/pom.xml", "");
        toy.write("ch08-raft/README.md", "### Stage machine: apply\n");
        toy.write("ch08-raft/answer/mylog/consensus/Main.java", "");
        toy.write(
                "ch08-raft/from-scratch/README.md",
                """
                ### Stage elections: elect
                <!-- writes: src/main/java/mylog/raft/ -->
                ### Stage snapshots: take snapshots
                <!-- writes: src/main/java/mylog/raft/ -->
                """);
        for (String stage : new String[] {"8h", "8r", "8w"}) {
            toy.write(PROJECT + "src/test/java/Stage%sTest.java".formatted(stage), "");
        }
    }

    @Test
    void leadsAlongTheMainRoadToTheExamAndThenToTheFullRoad() {
        assertThat(toy.learn())
                .startsWith("0\nmain road: 0 of 4 stages, about 3.5 hours to go\n  3[.] 8[...]\n")
                .contains("next: stage sum, add (about 30 minutes)");

        assertThat(check("3a", Route.State.GREEN)).contains("next: stage elections");
        assertThat(toy.learn("solution", "8w", "8h", "--take"))
                .contains("4 of 4 stages\n", "next: ./learn exam");

        project().workbook().progress().put(StageProgress.EXAM_PASSED, "yes");
        assertThat(toy.learn()).contains("next: ./learn road full");
        assertThat(toy.learn("road", "full")).contains("full road: 4 of 6", "next: stage image");
        assertThat(toy.learn("road", "long")).startsWith("2\n").contains("main and full");
    }

    @Test
    void leavesASkippedStageBehindAndOffersWhatIsNeeded() {
        assertThat(check("8h", Route.State.OPEN))
                .contains(
                        "next: stage machine",
                        "needs sum, elections",
                        "./learn solution sum elections --take");

        assertThat(toy.learn("solution", "3a", "8r", "--take"))
                .contains("next: stage machine")
                .doesNotContain("needs");

        assertThat(check("8h", Route.State.GREEN))
                .contains("next: stage snapshots", "to skip it, go on with ./learn exam");
    }

    @Test
    void namesWhatWasSkippedInAnEarlierChapterAndReturnsToItAfterTheExam() {
        assertThat(check("8r", Route.State.GREEN))
                .contains("behind you, and not green yet: sum\n", "next: stage snapshots");
        assertThat(toy.learn("solution", "snapshots", "machine", "--take"))
                .contains("next: ./learn exam");

        project().workbook().progress().put(StageProgress.EXAM_PASSED, "yes");
        assertThat(toy.learn()).contains("next: stage sum");
    }

    @Test
    void doubtsNoStageWhileTheReaderGoesOnInItsFiles() throws IOException {
        check("8r", Route.State.GREEN);
        toy.write(PROJECT + "src/main/java/mylog/raft/MyRaft.java", "more");
        assertThat(toy.learn()).contains("8[#..]");

        assertThat(check("8w", Route.State.GREEN)).contains("8[?#.]", "./learn check 8\n");
    }

    @Test
    void takesANameInAnySpellingAndSuggestsOne() {
        for (String name : List.of("extra-sum", "Extra_Sum", "extra sum", "3B")) {
            assertThat(toy.learn("hint", name, "2")).contains("hint 2 of 3 for stage extra-sum");
        }
        assertThat(toy.learn("hint", "extra", "sum", "1"))
                .contains("hint 1 of 3 for stage extra-sum");
        assertThat(toy.learn("check", "elcetions"))
                .startsWith("2\n")
                .contains("did you mean elections?");
        assertThat(toy.learn("run", "snap")).contains("did you mean snapshots?");
        assertThat(toy.learn("check", "zebra")).contains("./learn status lists them all");
    }

    @Test
    void helpsWithTheNextStageIfNoneIsNamed() {
        assertThat(toy.learn("hint")).startsWith("0\nhint 1 of 3 for stage sum");
        assertThat(toy.learn("solution")).contains("./learn solution sum --take");

        toy.learn("start", "extra-sum");
        assertThat(toy.learn("hint", "3")).startsWith("0\nhint 3 of 3 for stage extra-sum");
    }

    @Test
    void growsWithTheRoadAndWithASideTrip() throws IOException {
        Path extra = root.resolve(PROJECT + "src/main/java/mylog/toy/Extra.java");
        Folders.emptied(root.resolve(PROJECT + "src"));
        Files.delete(root.resolve(PROJECT + "Dockerfile"));
        new ProjectUpdate(project(), System.out).create();
        toy.learn("solution", "3a", "--take");
        assertThat(project().missingStages())
                .contains(stage("3b"), stage("3c"))
                .doesNotContain(stage("3a"));

        assertThat(toy.learn("road", "full")).contains("added Dockerfile");
        assertThat(extra).doesNotExist();

        assertThat(toy.learn("start", "extra-sum")).contains("next: stage extra-sum");
        assertThat(extra).exists();
        toy.learn("road", "main");
        assertThat(toy.read(PROJECT + TestPlan.FILE))
                .contains(
                        "behind = Stage3aTest\n", "aside = Stage3cTest Stage3dTest Stage3bTest\n");
    }

    @Test
    void keepsAStageBehindTheReaderThatWasSplitOffAChangedOne() throws IOException {
        check("3c", Route.State.GREEN);
        toy.write(PROJECT + "Dockerfile", "changed");
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3dTest.java"));

        assertThat(toy.learn("road", "full")).contains("new to your project: stage pods");

        assertThat(project().route().state(stage("3d"))).isEqualTo(Route.State.CHANGED);
    }

    @Test
    void keepsTheRoadAndThePlaceWhenAnAnswerIsTaken() throws IOException {
        new TestPlan(project()).create();

        assertThat(toy.learn("solution", "machine", "--take"))
                .contains("next: stage sum")
                .doesNotContain("behind you");
        assertThat(toy.read(PROJECT + TestPlan.FILE))
                .contains(
                        "behind =\n", "ahead = Stage3aTest Stage8rTest Stage8wTest Stage8hTest\n");

        toy.learn("solution", "3", "--take");
        assertThat(project().route().stagesIn(Route.State.GREEN))
                .containsExactly(stage("3a"), stage("8h"));
    }

    @Test
    void keepsTheRoadAndThePlaceWhenTheReaderLooksAhead() {
        for (String later : List.of("8h", "3b")) {
            project().route().road().noteCheck(stage(later), Route.State.OPEN);

            assertThat(toy.learn())
                    .contains("0 of 4 stages", "next: stage sum")
                    .doesNotContain("behind you");
        }
    }

    @Test
    void setsTheTestsOfSkippedStagesAside() throws IOException {
        new TestPlan(project()).create();

        toy.learn("start", "elections");

        assertThat(toy.read(PROJECT + TestPlan.FILE))
                .contains("behind =\n", "aside = Stage3aTest ");
    }

    @Test
    void numbersTheTestsInTheOrderOfTheLesson() throws IOException {
        new TestPlan(project()).create();
        new TestPlan(project()).refresh();
        new TestPlan(project()).refresh();

        assertThat(toy.read(PROJECT + TestPlan.FILE))
                .containsOnlyOnce("proglog.course.StageTitles")
                .contains("Stage8rTest = 08.01 elections\n", "Stage8hTest = 08.03 machine\n");
    }

    @Test
    void offersWhatATakenAnswerNeeds() {
        assertThat(toy.learn("solution", "3c", "--take")).contains("next: stage sum");

        assertThat(check("3d", Route.State.OPEN)).contains("stage pods needs sum");
    }

    @Test
    void staysOnADetourUntilItIsGreenOrTheReaderReturns() {
        check("3a", Route.State.GREEN);

        assertThat(check("3c", Route.State.GREEN))
                .contains("next: stage pods", "./learn check elections returns to the main road");
        assertThat(check("8r", Route.State.OPEN)).contains("next: stage elections");
        assertThat(check("3b", Route.State.OPEN)).contains("next: stage extra-sum");
        assertThat(check("3b", Route.State.GREEN)).contains("next: stage elections");
    }

    @Test
    void leadsThroughTheExamToTheLastPart() throws IOException {
        addTheLastPart();

        assertThat(toy.learn("solution", "3a", "8w", "8h", "--take"))
                .contains("11[.]", "next: ./learn exam", "go on with ./learn start topics");

        project().workbook().progress().put(StageProgress.EXAM_PASSED, "yes");
        assertThat(toy.learn()).contains("next: stage topics", "read   broker/lesson/README.md");
        assertThat(toy.learn("road", "full")).contains("11 a broker", "next: stage image");
    }

    @Test
    void letsTheReaderSkipTheExam() throws IOException {
        addTheLastPart();
        toy.learn("solution", "3a", "8w", "8h", "--take");

        assertThat(toy.learn("start", "topics")).contains("next: stage topics");
        assertThat(check("11a", Route.State.GREEN)).contains("next: ./learn exam");
    }

    private void addTheLastPart() throws IOException {
        toy.write("course/stages/map.txt", MAP + "main road\n11a topics  30  needs 8r\n");
        toy.write(
                "broker/lesson/README.md", "# The last part: a broker\n### Stage topics: split\n");
        toy.write("broker/lesson/answer/mylog/broker/Main.java", "");
        toy.write(PROJECT + "src/test/java/Stage11aTest.java", "");
    }

    @Test
    void showsTheWayBackFromADetourAfterTheEnd() {
        toy.learn("solution", "3a", "8w", "8h", "--take");

        assertThat(check("3b", Route.State.OPEN)).contains("./learn road main returns to the main");
        assertThat(toy.learn("road", "main")).contains("next: ./learn exam");
    }

    @Test
    void keepsThePlaceOfAReaderWhoBeganWithoutAMap() {
        project().route().remember(stage("3a"), Route.State.GREEN);
        project().workbook().progress().put("stages.at", "3");

        assertThat(toy.learn()).contains("full road: 1 of 6", "next: stage image");
    }

    @Test
    void leadsAReaderOfGuidedRaftToTheStagesOfRaft() {
        check("3a", Route.State.GREEN);
        Progress progress = project().workbook().progress();
        progress.put("stages.road", "first");
        progress.put("green.8a", "9f0e6c55");
        progress.put("road.place", "8a");

        assertThat(toy.learn()).contains("1 of 4 stages", "next: stage elections");
    }

    @Test
    void countsAStageAsGreenThatWasSplitOffAGreenOne() throws IOException {
        check("3c", Route.State.GREEN);
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3dTest.java"));

        assertThat(toy.learn("solution", "3a", "--take"))
                .contains("new to your project: stage pods");

        assertThat(project().route().state(stage("3d"))).isEqualTo(Route.State.GREEN);
    }

    @Test
    void keepsAStageGreenThatHasLostFilesToASplit() throws IOException {
        toy.write(PROJECT + "k8s/deployment.yaml", "mine");
        String lesson = toy.read("ch03-toy/README.md");
        toy.write("ch03-toy/README.md", lesson.replace(": Dockerfile", ": Dockerfile k8s/"));
        check("3c", Route.State.GREEN);
        toy.write("ch03-toy/README.md", lesson);
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3dTest.java"));

        assertThat(toy.learn("solution", "3a", "--take")).doesNotContain("rename your file");

        assertThat(project().route().stagesIn(Route.State.GREEN))
                .contains(stage("3c"), stage("3d"));
    }

    private String check(String id, Route.State result) {
        Route route = project().route();
        route.road().goTo(stage(id));
        route.remember(stage(id), result);
        return toy.learn();
    }

    private Stage stage(String id) {
        return Stage.called(toy.course, id);
    }

    private Project project() {
        return Project.of(new Workbook(toy.course, InstantSource.system()));
    }
}
