package proglog.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static proglog.checks.OutsideProjects.JAVA_25;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.kafkatest.TestBroker;

/// Projects outside of the tree test themselves with `proglog-kafka-test`.
@Tag("external")
@Tag("cluster")
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is called as a shell script")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class TestBrokerProjectsTest {

    private static final String VERSION = "0.1.0-SNAPSHOT";
    private static final String SHOP = "examples/kafka-test";
    private static final String OTHERS = "tools/checks/src/test/resources/kafka-test/";

    private OutsideProjects projects;
    private Path java17;

    @BeforeAll
    void install(@TempDir Path folder) throws IOException, InterruptedException {
        projects = OutsideProjects.install(folder);
        java17 = OutsideProjects.java17();
    }

    private void assertPasses(Path program, Path jdk, String test)
            throws IOException, InterruptedException {
        Outcome outcome = projects.maven(program, jdk, "test");
        assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        assertThat(report(program, test))
                .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0");
    }

    private static String report(Path program, String test) throws IOException {
        return Files.readString(program.resolve("target/surefire-reports/shop." + test + ".txt"));
    }

    private static void replace(Path file, String old, String now) throws IOException {
        assertThat(Files.readString(file)).containsOnlyOnce(old);
        Files.writeString(file, Files.readString(file).replace(old, now));
    }

    private static void addDependency(Path program, String group, String artifact, String version)
            throws IOException {
        replace(
                program.resolve("pom.xml"),
                "</dependencies>",
                "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>"
                        .formatted(group, artifact, version));
    }

    @Test
    void theGuidesProjectIsGreenOnJava17AndGetsOnlyOneJarOfOurs() throws Exception {
        Path program = projects.copy(SHOP);

        assertPasses(program, java17, "ShopTest");

        assertThat(
                        Files.readString(
                                program.resolve("target/surefire-reports/TEST-shop.ShopTest.xml")))
                .containsPattern("java.specification.version\" value=\"17")
                .doesNotContain("netty", "ch10-deploy", "spring");
    }

    @Test
    void theKitsJarHasNoClassOfAnotherPackage() throws IOException {
        String name =
                "dev/proglog/%1$s/%2$s/%1$s-%2$s.jar".formatted("proglog-kafka-test", VERSION);
        Path file = projects.repository().resolve(name);
        String own = TestBroker.class.getPackageName().replace('.', '/');

        try (ZipFile jar = new ZipFile(file.toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .filteredOn(entry -> entry.endsWith(".class"))
                    .isNotEmpty()
                    .allMatch(entry -> entry.startsWith(own + "/"));
        }
    }

    private String guide() throws IOException {
        return Files.readString(projects.root().resolve("docs/guides/test-with-faults.md"));
    }

    private void applyDiff(int number, Path program, String type) throws IOException {
        MatchResult diff =
                Pattern.compile("```diff\\n-(.*)\\n([^`]*)```")
                        .matcher(guide())
                        .results()
                        .toList()
                        .get(number);
        replace(
                program.resolve("src/main/java/shop/" + type + ".java"),
                diff.group(1),
                diff.group(2).replaceAll("(?m)^\\+", ""));
    }

    @Test
    void theFlagTurnsTheShopRedAndTheGuidesFixGreenAgain() throws Exception {
        Path program = projects.copy(SHOP);
        List<String> shown =
                guide().lines()
                        .dropWhile(line -> !line.endsWith("has failed under faults."))
                        .takeWhile(line -> !line.startsWith("..."))
                        .toList();

        Outcome red = projects.maven(program, java17, "test", "-Dproglog.faults=all,seed=4711");
        assertThat(red.printed()).contains(shown);
        assertThat(shown).hasSizeGreaterThan(3);
        assertThat(report(program, "ShopTest"))
                .contains("Failures: 1, Errors: 0", "expected: <30> but was: <60>");

        applyDiff(0, program, "Payments");
        Outcome green = projects.maven(program, java17, "test", "-Dproglog.faults");
        assertThat(green.exitCode()).as(green.printed()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "1, Writer, aLostAcknowledgementWritesNoDuplicate, expected: <1> but was: <2>",
        "2, Writer, aRejectedWriteFails, nothing was thrown",
        "3, Billing, anOrderIsBilledAfterBillingHasFailed, expected: <1> but was: <0>"
    })
    void eachMistakeOfTheGuideTurnsItsTestRed(int number, String type, String test, String failure)
            throws Exception {
        Path program = projects.copy(SHOP);
        applyDiff(number, program, type);

        assertThat(projects.maven(program, JAVA_25, "test", "-Dtest=ShopTest#" + test).exitCode())
                .isOne();

        assertThat(report(program, "ShopTest")).contains("Tests run: 1, Failures: 1", failure);
    }

    private Path springBoot3() throws IOException {
        Path program = projects.copy(OTHERS + "spring");
        replace(program.resolve("pom.xml"), "4.2.1", "3.5.16");
        replace(
                program.resolve("pom.xml"),
                ".boot</groupId>\n      <artifactId>spring-boot-starter-kafka",
                ".kafka</groupId><artifactId>spring-kafka");
        return program;
    }

    @Test
    void springBoot3OnJava17() throws Exception {
        assertPasses(springBoot3(), java17, "OtherBrokerTest");
    }

    @Test
    void springBoot4OnJava25() throws Exception {
        assertPasses(projects.copy(OTHERS + "spring"), JAVA_25, "OtherBrokerTest");
    }

    @Test
    void theOtherKitSaysWhyItCannotRunBesideSpringBoot3() throws Exception {
        Path program = springBoot3();
        addDependency(program, "dev.proglog", "proglog-test", VERSION);
        Files.writeString(
                program.resolve("src/test/java/shop/OldTest.java"),
                "package shop; class OldTest { @org.junit.jupiter.api.Test void starts() {"
                        + " proglog.test.ProglogNode.start(); } }");

        assertThat(projects.maven(program, JAVA_25, "test", "-Dtest=OldTest").exitCode()).isOne();

        assertThat(report(program, "OldTest")).contains("Netty 4.1", "proglog-kafka-test");
    }

    @Test
    void quarkus() throws Exception {
        assertPasses(projects.copy(OTHERS + "quarkus"), java17, "ShopTest");
    }

    @Test
    void kafkaStreams() throws Exception {
        Path program = projects.copy(SHOP);
        addDependency(program, "org.apache.kafka", "kafka-streams", "4.4.0");
        Files.delete(program.resolve("src/test/java/shop/ShopTest.java"));
        Files.copy(
                projects.root().resolve(OTHERS + "StreamsTest.java"),
                program.resolve("src/test/java/shop/StreamsTest.java"));

        assertPasses(program, java17, "StreamsTest");
    }

    @Test
    void aPythonProgramSetsAFaultOverHttp() throws Exception {
        ProcessBuilder command =
                new ProcessBuilder(
                        projects.root().resolve("proglog").toString(), "dev", "--port=0");
        command.environment().put("CI", "true"); // no ahead-of-time cache: it would not pay here
        Process dev = command.redirectErrorStream(true).start();
        try {
            Map<String, String> printed = new HashMap<>();
            dev.inputReader(UTF_8)
                    .lines()
                    .takeWhile(line -> !line.startsWith("the node is ready"))
                    .forEach(line ->
                            printed.put(line.replaceAll(" .*", ""), line.replaceAll(".* ", "")));
            String script = projects.root().resolve(SHOP + "/rejected_write.py").toString();
            List<String> python =
                    List.of(
                            "/usr/bin/python3",
                            script,
                            printed.getOrDefault("Kafka", ""),
                            printed.getOrDefault("console", ""));

            assertThat(Outcome.of(projects.folder(), Map.of(), python).printed().lines())
                    .endsWith(
                            "pen fails with TopicAuthorizationFailedError",
                            "ink has the offset 0",
                            "hits: 1");
        } finally {
            dev.destroy();
            dev.waitFor();
        }
    }
}
