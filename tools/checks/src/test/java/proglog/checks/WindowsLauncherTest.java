package proglog.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The batch files and the launcher under Wine, with the JDK for Windows in `WINDOWS_JDK`. That is
/// a JDK 24, which cannot run the product, so the launcher starts a program that prints its
/// arguments.
@Tag("slow")
final class WindowsLauncherTest {

    private static final String ECHO =
            """
            package %s;

            public class Main {
                public static void main(String[] args) {
                    for (String word : args) {
                        System.out.println("<" + word.replace("\\u00eb", "e:") + ">");
                    }
                    System.out.println("option " + System.getProperty("users"));
                    System.out.println("library " + System.getProperty("java.class.path").contains("a.jar"));
                    System.exit(7);
                }
            }
            """;
    private static final String MAVEN =
            """
            @echo off
            echo [INFO] Building a module 1.0 [1/1]
            echo maven %*
            if exist broken exit /b 1
            echo.> ch10-deploy\\target\\built
            """;
    private static final String TYPED =
            "topic --config cleanup.policy=compact,delete \"a b\" \"\" \"*\" \"a&b\" \"say"
                    + " \\\"x\\\"\" C:\\folder\\ @file a;b #1 a!b! 5 6 7";
    private static final List<String> WORDS =
            List.of(
                    "topic",
                    "--config",
                    "cleanup.policy=compact,delete",
                    "a b",
                    "",
                    "*",
                    "a&b",
                    "say \"x\"",
                    "C:\\folder\\",
                    "@file",
                    "a;b",
                    "#1",
                    "a!b!",
                    "5",
                    "6",
                    "7");

    @TempDir private static Path folder;
    private static Path tree;
    private static Path jdk;

    @BeforeAll
    static void makeACheckout() throws Exception {
        String real = System.getenv("WINDOWS_JDK");
        assumeTrue(real != null || System.getenv("REQUIRE_WINE") != null, "WINDOWS_JDK is not set");
        jdk = Files.createDirectories(folder.resolve("Program Files (x86)/jdk"));
        for (String part : List.of("bin", "conf", "lib")) {
            Files.createSymbolicLink(jdk.resolve(part), Path.of(real, part));
        }
        Files.writeString(jdk.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"25.0.1\"\n");
        tree = folder.resolve("Zoë Müller/my code");
        Path root = Repository.enclosing().root();
        for (String file : "proglog.cmd learn.cmd pom.xml tools/launcher/src/main".split(" ", -1)) {
            PageDirectory.copy(root.resolve(file), tree.resolve(file));
        }
        for (String file : List.of("launcher.cmd", "launcher.flags", "jvm.flags", "usage.txt")) {
            Files.copy(root.resolve("tools/launcher", file), tree.resolve("tools/launcher", file));
        }
        // In JDK 24, this flag is still an experiment.
        Path flags = tree.resolve("tools/launcher/jvm.flags");
        Files.writeString(flags, "-XX:+UnlockExperimentalVMOptions\n" + Files.readString(flags));
        write(
                tree.resolve("course/workbook/src/main/java/proglog/learn/Main.java"),
                ECHO.formatted("proglog.learn"));
        Path classes = tree.resolve("ch10-deploy/target/classes");
        tool(
                "javac",
                "--release",
                "24",
                "-d",
                classes,
                write(folder.resolve("Main.java"), ECHO.formatted("proglog.cli")));
        tool("jar", "cf", write(classes.resolveSibling("lib/a.jar"), ""), "-C", classes, ".");
        publishMaven();
    }

    // In a directory, which the user's settings name as the mirror.
    private static void publishMaven() throws Exception {
        String path = "org/apache/maven/apache-maven/1/apache-maven-1-bin.zip";
        Path archive = write(folder.resolve("mirror", path), "");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("apache-maven-1/bin/mvn.cmd"));
            zip.write(MAVEN.replace("\n", "\r\n").getBytes(UTF_8));
        }
        byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
        write(
                tree.resolve(".mvn/wrapper/maven-wrapper.properties"),
                "distributionUrl=file:///nowhere/%s\ndistributionSha256Sum=%s\n"
                        .formatted(path, HexFormat.of().formatHex(sum)));
        write(
                folder.resolve("settings.xml"),
                "<settings><mirrors><mirror><mirrorOf>*</mirrorOf><url>file:///Z:%s/mirror</url></mirror></mirrors></settings>"
                        .formatted(folder));
    }

    @AfterAll
    static void stopWine() throws IOException, InterruptedException {
        if (Files.exists(folder.resolve("wine"))) {
            Outcome.of(folder, environment(), List.of("wineserver", "-k"));
            Outcome.of(folder, environment(), List.of("wineserver", "-w"));
            Outcome.of(folder, Map.of(), List.of("rm", "-rf", "wine")); // it links to /
        }
    }

    @Test
    void buildsWithTheMirrorsMavenAndPassesEveryArgumentOn() throws Exception {
        Files.deleteIfExists(tree.resolve("ch10-deploy/target/built"));

        Outcome outcome = cmd(tree, "set JDK_JAVA_OPTIONS=-Dusers=own", "proglog.cmd " + TYPED);

        assertThat(outcome.printed().lines())
                .contains("  1 of 1: a module", "option own", "library true")
                .containsSequence(WORDS.stream().map("<%s>"::formatted).toList());
        assertThat(outcome.printed()).containsOnlyOnce("Picked up").doesNotContain("warning");
        assertThat(outcome.exitCode()).isEqualTo(7);
        assertThat(tree.resolve("target/build.log"))
                .content()
                .contains("-pl ch10-deploy -am package");
    }

    @Test
    void passesEveryArgumentOnToTheWorkbook() throws Exception {
        Outcome outcome = cmd(tree, "learn.cmd " + TYPED);

        assertThat(outcome.printed().lines())
                .containsSequence(WORDS.stream().map("<%s>"::formatted).toList());
        assertThat(outcome.exitCode()).isEqualTo(7);
    }

    @Test
    void passesOnLettersBeyondAscii() throws Exception {
        Outcome outcome = cmd(tree, "proglog.cmd topic %NAME%");

        assertThat(outcome.printed().lines()).contains("<Zoe:>");
    }

    @Test
    void hasTheExitCodesOfTheScriptForSh() throws Exception {
        assertThat(cmd(tree, "proglog.cmd version"))
                .isEqualTo(new Outcome(0, "proglog 0.1.0-SNAPSHOT\r\nJDK 25.0.1\r\n"));
        assertThat(cmd(tree, "proglog.cmd bnech").exitCode()).isEqualTo(2);

        Outcome withoutJdk = cmd(tree, "set JAVA_HOME=", "proglog.cmd up");
        assertThat(withoutJdk.exitCode()).isEqualTo(3);
        assertThat(withoutJdk.printed()).contains("winget install");

        Path broken = write(tree.resolve("broken"), "");
        Outcome unbuilt = cmd(tree, "proglog.cmd run ch03");
        Files.delete(broken);
        assertThat(unbuilt.exitCode()).as(unbuilt.printed()).isEqualTo(4);
    }

    @Test
    void runsFromAnArchive() throws Exception {
        Path home = tree.resolveSibling("unpacked");
        Path root = Repository.enclosing().root();
        PageDirectory.copy(
                root.resolve("ch10-deploy/packaging/downloads/proglog.cmd"),
                home.resolve("bin/proglog.cmd"));
        PageDirectory.copy(ToolDirectory.launcherClasses(), home.resolve("lib/launcher"));
        PageDirectory.copy(tree.resolve("ch10-deploy/target/lib"), home.resolve("lib"));
        for (String file : List.of("lib/launcher.cmd", "lib/launcher.flags", "jvm.flags")) {
            Files.copy(
                    tree.resolve("tools/launcher", file.replace("lib/", "")), home.resolve(file));
        }
        write(home.resolve("version"), "1.2.3\n");

        Outcome outcome = cmd(home, "bin\\proglog.cmd " + TYPED);

        assertThat(outcome.printed().lines())
                .containsSequence(WORDS.stream().map("<%s>"::formatted).toList());
        assertThat(outcome.exitCode()).isEqualTo(7);
    }

    // As if a user typed the lines. The last one decides the exit code.
    private static Outcome cmd(Path where, String... lines)
            throws IOException, InterruptedException {
        write(where.resolve("typed.cmd"), "@" + String.join("\r\n@", lines) + "\r\n");
        if (!Files.exists(folder.resolve("wine"))) {
            Outcome.of(folder, environment(), List.of("winecfg", "-v", "win10"));
        }
        // Each JVM warns of a call that Wine lacks, and must do so on standard error.
        String typed =
                "wine cmd /c typed.cmd 2>errors; code=$?; iconv -f latin1 -t utf-8 errors | grep -v"
                        + " 'group affinity'; exit $code";
        return Outcome.of(where, environment(), List.of("sh", "-c", typed));
    }

    private static Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>();
        environment.put("WINEPREFIX", folder.resolve("wine").toString());
        environment.put("WINEDEBUG", "-all");
        environment.put("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe=");
        environment.put("DISPLAY", "");
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("JAVA_HOME", onWindows(jdk));
        environment.put("MAVEN_USER_HOME", onWindows(folder.resolve("maven")));
        environment.put("MAVEN_ARGS", "-s " + onWindows(folder.resolve("settings.xml")));
        environment.put("MVNW_REPOURL", "");
        environment.put("NAME", "Zoë");
        return environment;
    }

    private static String onWindows(Path path) {
        return "Z:" + path.toString().replace('/', '\\');
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private static void tool(String name, Object... words) {
        String[] arguments = Arrays.stream(words).map(String::valueOf).toArray(String[]::new);
        assertThat(
                        ToolProvider.findFirst(name)
                                .orElseThrow()
                                .run(System.out, System.err, arguments))
                .isZero();
    }
}
