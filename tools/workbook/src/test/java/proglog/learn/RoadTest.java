package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.learn.ToyStages.PROJECT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The next step on a road. No check runs: a stage is noted as a check would note it.
final class RoadTest {

    private static final String MAP =
            """
            main road
            3a  30
            8r  90
            8w  60  needs 8r
            8h  30  needs 3a 8r

            full road
            3c  60  needs 3a
            3d  45  needs 3c  from 3c

            side trip: elsewhere
            3b  20  needs 3a

            side trip: guided Raft
            8a  30
            """;

    @TempDir private Path root;
    private ToyCourse toy;

    @BeforeEach
    void begin() throws IOException {
        toy = ToyStages.in(root);
        toy.write("tools/course/map.txt", MAP);
        toy.write("ch08-raft/pom.xml", "");
        toy.write("ch08-raft/guided/README.md", "### Stage 8a: vote\n");
        toy.write("ch08-raft/README.md", "### Stage 8h: apply\n");
        toy.write("ch08-raft/answer/mylog/consensus/Main.java", "");
        toy.write(
                "ch08-raft/from-scratch/README.md",
                """
                ### Stage 8r: elect
                <!-- writes: src/main/java/mylog/raft/ -->
                ### Stage 8w: take snapshots
                <!-- writes: src/main/java/mylog/raft/ -->
                """);
        for (String stage : new String[] {"8a", "8h", "8r", "8w"}) {
            toy.write(PROJECT + "src/test/java/Stage%sTest.java".formatted(stage), "");
        }
    }

    @Test
    void leadsAlongTheMainRoadToTheExamAndThenToTheFullRoad() {
        assertThat(toy.learn())
                .startsWith("0\nmain road: 0 of 4 stages, about 3.5 hours to go\n  3[.] 8[...]\n")
                .contains("next: stage 3a, add (about 30 minutes)");

        assertThat(check("3a", Route.State.GREEN)).contains("next: stage 8r");
        assertThat(toy.learn("solution", "8w", "8h", "--take"))
                .contains("4 of 4 stages\n", "next: ./learn exam");

        project().workbook().progress().put(StageProgress.EXAM_PASSED, "yes");
        assertThat(toy.learn()).contains("next: ./learn road full");
        assertThat(toy.learn("road", "full")).contains("full road: 4 of 6", "next: stage 3c");
        assertThat(toy.learn("road", "long")).startsWith("2\n").contains("main and full");
    }

    @Test
    void leavesASkippedStageBehindAndOffersWhatIsNeeded() {
        assertThat(check("8h", Route.State.OPEN))
                .contains("next: stage 8h", "needs 3a, 8r", "./learn solution 3a 8r --take");

        assertThat(toy.learn("solution", "3a", "8r", "--take"))
                .contains("next: stage 8h")
                .doesNotContain("needs");

        assertThat(check("8h", Route.State.GREEN)).contains("next: ./learn exam");
        project().workbook().progress().put(StageProgress.EXAM_PASSED, "yes");
        assertThat(toy.learn()).contains("next: stage 8w");
    }

    @Test
    void offersWhatATakenAnswerNeeds() {
        assertThat(toy.learn("solution", "3c", "--take")).contains("next: stage 3a");

        assertThat(check("3d", Route.State.OPEN)).contains("stage 3d needs 3a");
    }

    @Test
    void staysOnADetourUntilItIsGreenOrTheReaderReturns() {
        check("3a", Route.State.GREEN);

        assertThat(check("3c", Route.State.GREEN))
                .contains("next: stage 3d", "./learn check 8r returns to the main road");
        assertThat(check("8r", Route.State.OPEN)).contains("next: stage 8r");
        assertThat(check("3b", Route.State.OPEN)).contains("next: stage 3b");
        assertThat(check("3b", Route.State.GREEN)).contains("next: stage 8r");
    }

    @Test
    void takesGuidedRaftInThePlaceOfTheOther() throws IOException {
        toy.write("ch08-raft/hints/8a.md", "## 1\nonce a term\n");
        assertThat(toy.learn("hint", "8.7")).contains("for stage 8a", "once a term");
        check("3a", Route.State.GREEN);
        assertThat(check("8a", Route.State.OPEN)).contains("1 of 3 stages", "next: stage 8a");
        assertThat(check("8h", Route.State.OPEN)).contains("stage 8h needs 8a");

        assertThat(check("8a", Route.State.GREEN))
                .contains("next: stage 8h")
                .doesNotContain("needs");
        assertThat(project().route().usesOwnRaft()).isFalse();

        assertThat(check("8r", Route.State.GREEN)).contains("next: stage 8w");
        assertThat(project().route().usesOwnRaft()).isTrue();
    }

    @Test
    void showsTheWayBackFromADetourAfterTheEnd() {
        toy.learn("solution", "3a", "8w", "8h", "--take");

        assertThat(check("3b", Route.State.OPEN)).contains("./learn road main returns to the main");
        assertThat(toy.learn("road", "main")).contains("next: ./learn exam");
    }

    @Test
    void keepsTheReadersRaftWhileAChapterIsChecked() {
        check("8a", Route.State.GREEN);
        check("8r", Route.State.GREEN);

        toy.learn("check", "8");

        assertThat(project().route().usesOwnRaft()).isTrue();
    }

    @Test
    void keepsThePlaceOfAReaderWhoBeganWithoutAMap() {
        project().route().remember(stage("3a"), Route.State.GREEN);
        project().workbook().progress().put("stages.at", "3");

        assertThat(toy.learn()).contains("full road: 1 of 6", "next: stage 3b");
    }

    @Test
    void keepsSuchAReaderOnGuidedRaft() {
        project().workbook().progress().put("stages.at", "8");

        assertThat(toy.learn()).contains("next: stage 8a");
    }

    @Test
    void countsAStageAsGreenThatWasSplitOffAGreenOne() throws IOException {
        check("3c", Route.State.GREEN);
        Files.delete(root.resolve(PROJECT + "src/test/java/mylog/toy/Stage3dTest.java"));

        assertThat(toy.learn("solution", "3a", "--take")).contains("new to your project: stage 3d");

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
