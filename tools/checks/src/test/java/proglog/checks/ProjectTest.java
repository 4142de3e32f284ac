package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.StackFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A reader's own project, with `./learn`, Maven and a debugger.
@Tag("minutes")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launchers are called as shell scripts")
@Tag("slow")
final class ProjectTest {

    private static final Path ROOT = Repository.enclosing().root();
    private static final String LOG = "my-proglog/src/main/java/mylog/http/MemoryLog.java";

    @TempDir private static Path fresh;
    @TempDir private Path parent;
    private Path home;

    // Made and compiled once; each test gets a copy.
    @BeforeAll
    static void makeAProject() throws IOException, InterruptedException {
        assertThat(learnIn(fresh)).startsWith("0\nnext: ./learn new");
        assertThat(learnIn(fresh, "check")).startsWith("2\n").contains("./learn new makes it");
        assertThat(learnIn(fresh, "new"))
                .startsWith("0\n")
                .contains("next: stage list", "ch01-http-log/README.md");
        assertThat(learnIn(fresh, "check"))
                .startsWith("1\nstage list")
                .contains("not written yet: MemoryLog.java:", "./learn hint list");
    }

    @BeforeEach
    void copyIt() throws IOException {
        home = parent.resolve("a reader's folder");
        PageDirectory.copy(fresh, home);
    }

    @Test
    void anAnswerThatIsTakenIsGreenAndWhatItReplacedIsKept()
            throws IOException, InterruptedException {
        append(LOG, "// my first try\n");

        assertThat(learn("solution", "1a", "--take"))
                .startsWith("0\nyour previous files are saved in");

        assertThat(learn("check", "1A"))
                .startsWith("0\ngreen: stage list")
                .contains("next: stage lock");
        try (Stream<Path> kept = Files.walk(home.resolve(".learn/backups"))) {
            assertThat(kept.filter(file -> file.endsWith("MemoryLog.java")))
                    .singleElement()
                    .satisfies(file -> assertThat(file).content().endsWith("// my first try\n"));
        }
        assertThat(learn("status")).contains(" 1[#.");
    }

    @Test
    void aGreenStageChecksTheEarlierOnesAgain() throws IOException, InterruptedException {
        learn("solution", "lock", "--take");
        append(LOG, "// a later thought\n");

        assertThat(learn("check", "lock"))
                .startsWith("0\ngreen: stage lock")
                .contains(
                        "green: stage list",
                        "see it run: ./learn run ",
                        " 1[##.",
                        "next: stage http");
    }

    @Test
    void aPlantedBugFailsUntilItIsFixed() throws IOException, InterruptedException {
        assertThat(learn("break", "list")).startsWith("0\n");
        assertThat(learn("break", "list", "check")).startsWith("1\nstill wrong, in stage list");

        Files.writeString(
                home.resolve(LOG.replace("my-proglog", ".learn/broken/1")),
                Files.readString(ROOT.resolve("ch01-http-log/stages/1a/MemoryLog.java")));

        assertThat(learn("break", "list", "check")).startsWith("0\nfixed");
    }

    @Test
    void aSecondNewAddsWhatIsMissingAndChangesNothing() throws IOException, InterruptedException {
        append(LOG, "// mine\n");
        Path test = home.resolve("my-proglog/src/test/java/mylog/http/Stage1aTest.java");
        Files.delete(test);

        assertThat(learn()).contains("./learn update");
        assertThat(learn("new")).contains("files that were missing: 1\n");

        assertThat(test).exists();
        assertThat(home.resolve(LOG)).content().endsWith("// mine\n");
    }

    @Test
    void aNewProjectHoldsOnlyTheMainRoad() {
        Path project = home.resolve("my-proglog");

        assertThat(project.resolve("src/main/java/mylog").toFile().list())
                .containsExactlyInAnyOrder(
                        "http", "storage", "grpc", "raft", "consensus", "client", "node", "broker");
        assertThat(List.of("Dockerfile", "k8s", "src/main/java/proglog", "src/test/java/proglog"))
                .noneMatch(name -> Files.exists(project.resolve(name)));
    }

    @Test
    void aFolderWithOtherFilesIsLeftAlone() throws IOException, InterruptedException {
        Path other = Files.createDirectory(home.resolve("thesis"));
        Files.writeString(other.resolve("pom.xml"), "<project/>");

        assertThat(learn("new", other.toString())).startsWith("2\n").contains("has other files");

        assertThat(other.toFile().list()).containsExactly("pom.xml");
    }

    @Test
    void anErrorOfTheCompilerNamesItsFileAndLine() throws IOException, InterruptedException {
        int line = Files.readAllLines(home.resolve(LOG)).size() + 1;
        append(LOG, "class Mine { int one = \"1\"; }\n");

        assertThat(learn("check")).startsWith("2\n").contains("MemoryLog.java:" + line);
    }

    @Test
    void aLaterChapterThatDoesNotCompileStopsNoEarlierOne()
            throws IOException, InterruptedException {
        append("my-proglog/src/main/java/mylog/storage/FileLog.java", "half a thought");

        assertThat(learn("check", "1a")).startsWith("1\nstage list");
    }

    @Test
    void aDependencyThatTheReaderAddsIsOnTheClassPath() throws IOException, InterruptedException {
        learn("solution", "1a", "--take");
        append(LOG, "class Mine { org.awaitility.Awaitility waiting; }\n");
        assertThat(learn("check", "1a")).startsWith("2\n").contains("does not compile");
        Path pom = home.resolve("my-proglog/pom.xml");
        String added =
                "<dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId>"
                        + "<version>4.3.0</version></dependency></dependencies>";

        Files.writeString(pom, Files.readString(pom).replace("</dependencies>", added));

        assertThat(learn("check", "1a")).startsWith("0\ngreen: stage list");
    }

    @Test
    void mavenRunsTheSameTestsUpToTheFirstStageThatFails()
            throws IOException, InterruptedException {
        // As a reader who never runs ./learn again.
        Files.writeString(
                home.resolve(LOG),
                Files.readString(ROOT.resolve("ch01-http-log/stages/1b/MemoryLog.java")));
        List<String> command = List.of("sh", "mvnw", "-B", "test");
        Map<String, String> environment =
                Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "MAVEN_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

        Outcome outcome = Outcome.of(home.resolve("my-proglog"), environment, command);

        assertThat(outcome.printed())
                .containsPattern(
                        "Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0.*Stage1bTest")
                .containsOnlyOnce("FAILURE! -- in ")
                .containsPattern("FAILURE! -- in .*Stage1cTest");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    // Or Maven would make other Java from the proto file than `./learn` does.
    @Test
    void theProjectHasTheVersionsOfOurBuild() throws IOException {
        String ours = Files.readString(ROOT.resolve("pom.xml"));

        assertThat(
                        Pattern.compile("(?i)version(>\\d+\\.\\d+\\.\\d+<)")
                                .matcher(Files.readString(home.resolve("my-proglog/pom.xml")))
                                .results()
                                .map(found -> found.group(1)))
                .hasSizeGreaterThan(5)
                .allSatisfy(version -> assertThat(ours).contains(version));
    }

    @Test
    void aBreakpointInTheReadersCodeIsHit() throws Exception {
        learn("solution", "1a", "--take");
        int port = PageDirectory.freePorts();
        ProcessBuilder builder =
                new ProcessBuilder(ROOT.resolve("learn").toString(), "check", "1a", "--debug")
                        .redirectErrorStream(true)
                        .redirectOutput(parent.resolve("printed").toFile());
        builder.environment().putAll(environment(home));
        builder.environment().put("PROGLOG_DEBUG_PORT", String.valueOf(port));
        Process check = builder.start();
        try {
            try (Debugger debugger = Debugger.attach(port, check)) {
                StackFrame frame = debugger.runTo("mylog.http.MemoryLog", "append");

                assertThat(frame.location().sourceName()).isEqualTo("MemoryLog.java");
                assertThat(frame.visibleVariableByName("values")).isNotNull();
            }
            assertThat(check.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(parent.resolve("printed"))
                    .content()
                    .contains("127.0.0.1:" + port, "green: stage list");
        } finally {
            check.descendants().forEach(ProcessHandle::destroyForcibly);
            check.destroyForcibly();
        }
    }

    private void append(String file, String text) throws IOException {
        Files.writeString(home.resolve(file), Files.readString(home.resolve(file)) + text);
    }

    private String learn(String... words) throws IOException, InterruptedException {
        return learnIn(home, words);
    }

    // The exit code, and all that was printed but the waits for other tests.
    private static String learnIn(Path home, String... words)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(ROOT.resolve("learn").toString()));
        command.addAll(List.of(words));
        Outcome outcome = Outcome.of(home, environment(home), command);
        return outcome.exitCode()
                + "\n"
                + outcome.printed().replaceAll("waiting for another .*\n", "");
    }

    private static Map<String, String> environment(Path home) {
        return Map.of(
                "JAVA_HOME", System.getProperty("java.home"), "PROGLOG_LEARN", home.toString());
    }
}
