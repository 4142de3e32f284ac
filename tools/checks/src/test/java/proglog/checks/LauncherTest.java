package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static proglog.checks.ToolDirectory.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `./proglog` in a tree of its own, with a Maven and JDKs that only say how they were called.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "WindowsLauncherTest is for proglog.cmd")
final class LauncherTest {

    private static final String MAVEN =
            """
            #!/bin/sh
            echo "maven $*"
            case $* in *package) echo '[INFO] Building a module 1.0   [1/2]' ;; esac
            echo "$* $JAVA_HOME" >> maven-calls
            [ ! -f broken ] || { echo '[ERROR] it is broken'; exit 1; }
            mkdir -p ch03-storage/target && touch ch03-storage/target/built
            """;

    @TempDir private Path folder;
    private Path tree;
    private Path jdk;

    @BeforeEach
    void makeATree() throws IOException {
        Path real = Repository.enclosing().root();
        tree = Files.createDirectories(folder.resolve("a tree")).toRealPath();
        Files.copy(real.resolve("proglog"), tree.resolve("proglog"));
        Files.createDirectories(tree.resolve("tools/launcher"));
        for (String file : List.of("launcher.sh", "launcher.flags", "usage.txt")) {
            Files.copy(real.resolve("tools/launcher", file), tree.resolve("tools/launcher", file));
        }
        PageDirectory.copy(ToolDirectory.launcherClasses(), tree.resolve("target/launcher"));
        Files.createFile(tree.resolve("target/launcher/up-to-date"));
        Files.copy(real.resolve("pom.xml"), tree.resolve("pom.xml"));
        Files.createDirectories(tree.resolve("ch03-storage/src/main/java"));
        program(tree.resolve("mvnw"), MAVEN);
        jdk = jdk("jdk of today", "25.0.1");
    }

    @Test
    void helpNamesEveryCommandItKnows() throws IOException, InterruptedException {
        String commands = proglog(withJdk(), "?").printed().strip().replaceFirst(".*One of: ", "");

        Outcome help = proglog(Map.of(), "help");

        assertThat(help.exitCode()).isZero();
        assertThat(commands.split(" "))
                .hasSizeGreaterThan(5)
                .allSatisfy(command -> assertThat(help.printed()).contains("\n  " + command + " "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "example", "bench", "docs", "book", "install"})
    void explainsWhatHasNoOptionsOfItsOwn(String command) throws IOException, InterruptedException {
        Outcome help = proglog(withJdk(), command, "--help");

        assertThat(help.exitCode()).isZero();
        assertThat(help.printed()).startsWith("Usage: ./proglog <command>");
    }

    @ParameterizedTest
    @CsvSource({
        "bnech,unknown command 'bnech'. One of: up down status",
        "--hepl,unknown command '--hepl'. One of: up down status",
        "run ch02,unknown chapter 'ch02'. One of: ch01 ch03",
        "bench,which benchmark? One of: storage rpc"
    })
    void listsWhatItKnowsAfterAnUnknownWord(String said, String answer)
            throws IOException, InterruptedException {
        Outcome outcome = proglog(withJdk(), said.split(" "));

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.printed()).startsWith("proglog: " + answer).hasLineCount(1);
    }

    @Test
    @Tag("long")
    void compilesItselfAtItsFirstUseAndAfterAChange() throws IOException, InterruptedException {
        String sources = "tools/launcher/src/main/java";
        PageDirectory.copy(Repository.enclosing().root().resolve(sources), tree.resolve(sources));
        Files.delete(tree.resolve("target/launcher/up-to-date"));
        assertThat(proglog(withJdk(), "version").printed()).endsWith("JDK 25.0.1\n");

        Path commands = tree.resolve(sources, "proglog/launcher/Commands.java");
        Files.writeString(commands, Files.readString(commands).replace("\"JDK ", "\"Kit "));
        assertThat(proglog(withJdk(), "version").printed()).endsWith("Kit 25.0.1\n");

        Files.writeString(commands, "no Java");
        assertThat(proglog(withJdk(), "version").exitCode()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "produce", "run ch03"})
    void linksNoLambdaBeforeACommandThatIsBuilt(String command)
            throws IOException, InterruptedException {
        Path target = Files.createDirectories(tree.resolve("ch10-deploy/target"));
        Files.createFile(target.resolve("ch10-deploy-1.jar"));
        Files.createFile(
                Files.createDirectories(tree.resolve("ch03-storage/target")).resolve("built"));
        Files.createFile(target.resolve("built"));
        Files.writeString(
                tree.resolve("tools/launcher/launcher.flags"), "-Xlog:class+load:file=loaded");

        assertThat(proglog(withJdk(), command.split(" ")).exitCode()).isEqualTo(7);

        assertThat(tree.resolve("loaded"))
                .content()
                .contains("proglog.launcher.Plan")
                .doesNotContainPattern("proglog\\S*Lambda|java.util.regex|java.util.stream");
    }

    @Test
    void passesOnEvenArgumentsThatAreNoText() throws IOException, InterruptedException {
        ToolDirectory.java(jdk, "for last; do :; done; [ \"$last\" = \"$(printf 'a\\377\\n.')\" ]");
        String typed = "./proglog run ch03 \"$(printf 'a\\377\\n.')\"";

        assertThat(Outcome.of(tree, withJdk(), List.of("sh", "-c", typed)).exitCode()).isZero();
    }

    @Test
    void leavesTheProgramTheScriptsProcessAndInput() throws IOException, InterruptedException {
        ToolDirectory.java(jdk, "read -r script; [ $$ = $script ]");
        String typed = "exec ./proglog run ch03 <<END\n$$\nEND";

        assertThat(Outcome.of(tree, withJdk(), List.of("sh", "-c", typed)).exitCode()).isZero();
    }

    @Test
    void keepsTheUsersOptionsForTheProgram() throws IOException, InterruptedException {
        ToolDirectory.java(jdk, "echo \"$JDK_JAVA_OPTIONS\"");
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("JDK_JAVA_OPTIONS", "-XX:+UseZGC"); // the launcher has another collector

        assertThat(proglog(environment, "run", "ch03")).isEqualTo(new Outcome(0, "-XX:+UseZGC\n"));
    }

    @Test
    void saysWhatToInstallWithoutAJdk25() throws IOException, InterruptedException {
        Path old = jdk("jdk of old", "17.0.15");

        Outcome outcome =
                proglog(Map.of("JAVA_HOME", old.toString(), "PROGLOG_JDKS", ""), "status");

        assertThat(outcome.exitCode()).isEqualTo(3);
        assertThat(outcome.printed())
                .startsWith("proglog: no JDK 25 found.")
                .contains("brew install");
    }

    @Test
    void passesOverAnOlderJavaHome() throws IOException, InterruptedException {
        Map<String, String> environment =
                Map.of(
                        "JAVA_HOME", jdk("jdk of old", "17.0.15").toString(),
                        "JAVA25_HOME", jdk("jdk named", "25").toString(),
                        "PROGLOG_JDKS", jdk.toString());

        Outcome outcome = proglog(environment, "test", "-Pslow", "-Dtest=A B");

        assertThat(outcome).isEqualTo(new Outcome(0, "maven verify -Pslow -Dtest=A B\n"));
        assertThat(mavenCalls()).singleElement().asString().endsWith("/jdk named");
    }

    @Test
    void runsTheTestsOfAChapter() throws IOException, InterruptedException {
        Files.createFile(tree.resolve("ch03-storage/pom.xml"));

        Outcome outcome = proglog(withJdk(), "test", "--times", "ch03");

        assertThat(mavenCalls())
                .singleElement()
                .asString()
                .contains(
                        "-pl tools/launcher,course/workbook,tools/suite,course/stages/answers,ch03-storage"
                            + " -am package");
        assertThat(outcome.printed()).endsWith("<proglog.suite.Main>\n<--times>\n<ch03>\n");
    }

    @Test
    void buildsNoChapterForTheHelpOfTheTests() throws IOException, InterruptedException {
        Files.createFile(tree.resolve("ch03-storage/pom.xml"));

        proglog(withJdk(), "test", "--all", "ch03", "--help");

        assertThat(mavenCalls())
                .singleElement()
                .asString()
                .contains("-pl tools/launcher,course/workbook,tools/suite -am package");
    }

    @Test
    void buildsForTheRulesOnlyWhatHasChangedAndChecksTheFormat()
            throws IOException, InterruptedException {
        FileTime later = FileTime.from(Instant.now().plusSeconds(60));
        for (String module :
                "ch03-storage ch04-grpc course/stages course/workbook tools/checks tools/launcher tools/suite tools/torture"
                        .split(" ", -1)) {
            Path built = Files.createDirectories(tree.resolve(module, "target")).resolve("built");
            Files.setLastModifiedTime(Files.createFile(built), later);
        }
        Files.setLastModifiedTime(
                tree.resolve("ch03-storage/target/built"), FileTime.fromMillis(0));

        Outcome outcome = proglog(withJdk(), "test", "--rules");

        assertThat(mavenCalls())
                .satisfiesExactly(
                        build ->
                                assertThat(build)
                                        .contains("-Derrorprone.skip", "-pl ch03-storage -am"),
                        format -> assertThat(format).contains("spotless:check"));
        assertThat(outcome.printed()).contains("<proglog.suite.Main>\n<--rules>\n");
        assertThat(outcome.exitCode()).as("that of the runner").isEqualTo(7);
    }

    @Test
    void runsAllTestsOnAllModules() throws IOException, InterruptedException {
        proglog(withJdk(), "test", "--all");

        assertThat(mavenCalls())
                .singleElement()
                .asString()
                .contains("-pl ch01-http-log,ch03-storage,", ",tools/checks -am package");
    }

    @Test
    void looksIntoTheGivenFolders() throws IOException, InterruptedException {
        Map<String, String> environment =
                Map.of("PROGLOG_JDKS", "/nowhere:%s:%s".formatted(jdk("old", "21"), jdk));

        assertThat(proglog(environment, "version").printed())
                .isEqualTo("proglog 0.1.0-SNAPSHOT\nJDK 25.0.1\n");
    }

    @Test
    void startsAServerInItsOwnPlace() throws IOException, InterruptedException {
        Outcome outcome = proglog(withJdk(), "run", "ch03", "--data", "a folder", "*");

        assertThat(outcome.exitCode()).isEqualTo(7);
        assertThat(outcome.printed().lines())
                .startsWith("<@%s/tools/launcher/jvm.flags>".formatted(tree))
                .endsWith(
                        "<-cp>",
                        "<%1$s/ch03-storage/target/classes:%1$s/ch03-storage/target/lib/*>"
                                .formatted(tree),
                        "<proglog.storage.cli.Main>",
                        "<--data>",
                        "<a folder>",
                        "<*>");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void hasNativeMemoryInTwoPlacesUnlessToldOtherwise() throws IOException, InterruptedException {
        ToolDirectory.java(jdk, "echo \"places: $MALLOC_ARENA_MAX\"");
        Map<String, String> environment = new HashMap<>(withJdk());

        assertThat(proglog(environment, "run", "ch03").printed()).endsWith("places: 2\n");
        environment.put("MALLOC_ARENA_MAX", "8");
        assertThat(proglog(environment, "run", "ch03").printed()).endsWith("places: 8\n");
    }

    @Test
    void putsAReadersClassesBeforeAllOthers() throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("PROGLOG_MINE", "/mine/ch03");

        Outcome outcome = proglog(environment, "run", "ch03");

        assertThat(outcome.printed())
                .contains("<-cp>\n</mine/ch03:%s/ch03-storage/target/classes:".formatted(tree));
    }

    @Test
    void needsNoHome() throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("HOME", "");
        program(tree.resolve("mvnw"), MAVEN + "echo \"home <$HOME>\" >> maven-calls\n");

        Outcome outcome = proglog(environment, "run", "ch03");

        assertThat(outcome.exitCode()).isEqualTo(7);
        assertThat(mavenCalls()).last().asString().matches("home </.*>");
    }

    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"C,C.UTF-8", "POSIX,C.UTF-8", "'',C.UTF-8", "fa_IR.UTF-8,fa_IR.UTF-8"})
    void letsJavaReadEveryFileName(String language, String given)
            throws IOException, InterruptedException {
        ToolDirectory.java(jdk, "echo \"language: $LC_ALL\"");
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.putAll(Map.of("LC_ALL", language, "LC_CTYPE", "", "LANG", ""));

        assertThat(proglog(environment, "run", "ch03").printed())
                .endsWith("language: %s\n".formatted(given));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--addr=proglog:///a", "--addr proglog:///a", "--topic=a"})
    void buildsChapter10ForACallAboutACluster(String option)
            throws IOException, InterruptedException {
        assertThat(proglog(withJdk(), ("produce " + option).split(" ")).printed())
                .contains("<proglog.cli.Main>\n<produce>\n");
    }

    @Test
    void asksOneProgramForACallAndItsHelp() throws IOException, InterruptedException {
        assertThat(proglog(withJdk(), "produce", "--help").printed())
                .endsWith("<proglog.security.cli.SecureLogClient>\n<produce>\n<--help>\n");

        Path built = Files.createDirectories(tree.resolve("ch10-deploy/target")).resolve("built");
        Files.createFile(built);
        Files.setLastModifiedTime(built, FileTime.from(Instant.now().plusSeconds(60)));

        for (String word : List.of("--help", "--output")) {
            assertThat(proglog(withJdk(), "produce", word).printed())
                    .endsWith("<proglog.cli.Main>\n<produce>\n<%s>\n".formatted(word));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local-cluster", "target/cluster"})
    void asksTheLocalClusterOnceThereIsOne(String place) throws IOException, InterruptedException {
        Path cluster = Files.createDirectories(tree.resolve(place));
        Files.createFile(cluster.resolve("cluster.properties"));

        Outcome outcome = proglog(withJdk(), "produce", "a file");

        assertThat(outcome.printed()).endsWith("<proglog.cli.Main>\n<produce>\n<a file>\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ch03-storage/src/main/java",
                "ch03-storage/src/main/resources",
                "ch03-storage/src/main/java/proglog/storage/cli",
                "ch01-http-log/src/main/java",
                "ch08-consensus/engines/jraft/src/main/java",
                "ch08-consensus/simulator/src/main/java"
            })
    void buildsOnlyWhatIsMissingOrStale(String sources) throws IOException, InterruptedException {
        Path source =
                Files.createFile(Files.createDirectories(tree.resolve(sources)).resolve("A.java"));

        proglog(withJdk(), "run", "ch03");
        proglog(withJdk(), "log", "verify", "data");
        assertThat(mavenCalls())
                .hasSize(1)
                .first()
                .asString()
                .contains("-pl ch03-storage -am package");

        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
        proglog(withJdk(), "run", "ch03");
        assertThat(mavenCalls()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"A.txt, true", "A.java, false"})
    void leavesErrorProneOutUnlessJavaHasChanged(String file, boolean isLeftOut)
            throws IOException, InterruptedException {
        Outcome.of(tree, Map.of(), List.of("git", "init"));
        Files.createFile(tree.resolve(file));

        proglog(withJdk(), "run", "ch03");

        assertThat(mavenCalls().getFirst().contains(" -Derrorprone.skip ")).isEqualTo(isLeftOut);
    }

    @Test
    void startsFromACacheAsLongAsItFitsTheJars() throws IOException, InterruptedException {
        Path target = tree.resolve("ch10-deploy/target");
        Files.createDirectories(target.resolve("lib"));
        Path jar = Files.createFile(target.resolve("ch10-deploy-1.jar"));
        Path library = Files.createFile(target.resolve("lib/library.jar"));
        Path ours = Files.createFile(target.resolve("lib/ch01-http-log-1.jar"));
        assertThat(proglog(withJdk(), "status").printed()).doesNotContain("AOTCache");

        Path cache = Files.createDirectories(tree.resolve("target")).resolve("proglog.aot");
        Files.createFile(cache);
        Files.setLastModifiedTime(cache, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(proglog(withJdk(), "status").printed())
                .contains(
                        "<-XX:AOTCache=%s>\n".formatted(cache),
                        "<-cp>\n<%s:%s:%s>\n".formatted(jar, ours, library));

        Files.setLastModifiedTime(library, FileTime.from(Instant.now().plusSeconds(120)));
        assertThat(proglog(withJdk(), "status").printed()).doesNotContain("AOTCache");
    }

    @Test
    void usesAJarThatTheLastPackagingHasLeftAlone() throws IOException, InterruptedException {
        Path target = tree.resolve("ch10-deploy/target");
        Path libraries = Files.createDirectories(target.resolve("lib"));
        Path jar = Files.createFile(target.resolve("ch10-deploy-1.jar"));
        Path compiled =
                Files.createFile(
                        Files.createDirectories(target.resolve("classes")).resolve("A.class"));
        Files.setLastModifiedTime(compiled, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(proglog(withJdk(), "status").printed()).doesNotContain(jar.toString());

        Files.setLastModifiedTime(libraries, FileTime.from(Instant.now().plusSeconds(120)));
        assertThat(proglog(withJdk(), "status").printed()).contains(jar.toString());
    }

    @Test
    void startsWithoutACacheThatCannotBeMade() throws IOException, InterruptedException {
        Path target = Files.createDirectories(tree.resolve("ch10-deploy/target"));
        Files.createFile(target.resolve("ch10-deploy-1.jar"));

        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("CI", "");
        Outcome outcome = proglog(environment, "up");

        assertThat(tree.resolve("target/aot-training.log"))
                .content()
                .contains("<-XX:AOTCacheOutput=", "<proglog.cli.Rehearsal>");
        assertThat(outcome.printed()).endsWith("<proglog.cli.Main>\n<up>\n");
    }

    @Test
    void givesTheNodeThatMakesTheCacheAnAcl() throws IOException, InterruptedException {
        Path target = Files.createDirectories(tree.resolve("ch10-deploy/target"));
        Files.createFile(target.resolve("ch10-deploy-1.jar"));
        ToolDirectory.java(jdk, "echo \"$PROGLOG_ACL\"");

        proglog(Map.of("PROGLOG_JDKS", jdk.toString(), "CI", ""), "up");

        assertThat(tree.resolve("target/aot-training.log")).hasContent(tree + "/broker/topics/acl");
    }

    @Test
    void saysWithoutATerminalThatDevWaitsForTheCache() throws IOException, InterruptedException {
        Path target = Files.createDirectories(tree.resolve("ch10-deploy/target"));
        Files.createFile(target.resolve("ch10-deploy-1.jar"));
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("CI", "");

        assertThat(proglog(environment, "dev").printed())
                .contains("proglog: making the ahead-of-time cache, once");
    }

    @Test
    void stopsAClusterAlthoughTheSourcesDoNotCompile() throws IOException, InterruptedException {
        Path target = Files.createDirectories(tree.resolve("ch10-deploy/target"));
        Files.createFile(target.resolve("ch10-deploy-1.jar"));
        Files.createFile(tree.resolve("broken"));

        assertThat(proglog(withJdk(), "down").printed()).endsWith("<proglog.cli.Main>\n<down>\n");
    }

    @Test
    void letsMavenSkipOnlyTheModulesBeforeTheFirstStaleOne()
            throws IOException, InterruptedException {
        List<String> modules = List.of("ch01-http-log", "ch03-storage", "ch04-grpc");
        for (String module : modules) {
            Files.createFile(
                    Files.createDirectories(tree.resolve(module, "target")).resolve("built"));
        }
        proglog(withJdk(), "run", "ch05");
        assertThat(modules).allMatch(module -> Files.exists(tree.resolve(module, "target/fresh")));

        Files.setLastModifiedTime(
                tree.resolve("ch03-storage/src/main/java"),
                FileTime.from(Instant.now().plusSeconds(60)));
        proglog(withJdk(), "run", "ch05");

        assertThat(modules)
                .filteredOn(module -> Files.exists(tree.resolve(module, "target/fresh")))
                .containsExactly("ch01-http-log");
    }

    @Test
    void namesTheLogOfABuildThatFailed() throws IOException, InterruptedException {
        Files.createFile(tree.resolve("broken"));

        Outcome outcome = proglog(withJdk(), "up");

        Path log = tree.resolve("target/build.log");
        assertThat(outcome.exitCode()).isEqualTo(4);
        assertThat(outcome.printed())
                .isEqualTo(
                        "proglog: the build failed; everything Maven said is in %s\n[ERROR] it is broken\n"
                                .formatted(log));
        assertThat(log).content().startsWith("maven -B -DskipTests");
    }

    @Test
    @EnabledOnOs(OS.LINUX) // the tool script has other options elsewhere
    void showsATerminalWhichModuleIsBuilt() throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(withJdk());
        environment.put("PATH", pathWithoutJava());
        environment.put("SHELL", "/bin/sh");
        String script = ToolDirectory.onPath("script").toString();

        Outcome outcome =
                Outcome.of(tree, environment, List.of(script, "-qec", "./proglog up", "/dev/null"));

        assertThat(outcome.exitCode()).isEqualTo(7); // of what is started here
        assertThat(outcome.printed())
                .contains(
                        "building ch10-deploy; the first time",
                        "\r\033[Kbuilding 1 of 2: a module ...")
                .endsWith("<proglog.cli.Main>\r\n<up>\r\n");
        assertThat(tree.resolve("target/build.log"))
                .content()
                .contains("Building a module 1.0   [1/2]");
    }

    private Outcome proglog(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("./proglog"));
        command.addAll(List.of(arguments));
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("PATH", pathWithoutJava());
        all.putIfAbsent("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return Outcome.of(tree, all, command);
    }

    private Map<String, String> withJdk() {
        return Map.of("PROGLOG_JDKS", jdk.toString());
    }

    private List<String> mavenCalls() throws IOException {
        return Files.readAllLines(tree.resolve("maven-calls"));
    }

    // The tools of the script and nothing else.
    private String pathWithoutJava() throws IOException {
        return new ToolDirectory(folder)
                .path("sh cat git grep mkdir readlink sed touch tr".split(" "));
    }

    private Path jdk(String name, String version) throws IOException {
        return new ToolDirectory(folder).jdk(name, version);
    }
}
