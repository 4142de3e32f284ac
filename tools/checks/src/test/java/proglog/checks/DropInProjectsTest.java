package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import proglog.storage.PortableFiles;

/// A project outside of the tree has tests for Kafka, and the dependency `proglog-kafka-dropin`.
/// Its package `annotation` is the oracle for `@WithTestBroker`: those classes pass on Kafka, on
/// the drop-in, and with our annotation in place of Spring's.
@Tag("external")
@Tag("cluster")
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is called as a shell script")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
final class DropInProjectsTest {

    private static final String PROJECT = "tools/checks/src/test/resources/kafka-test/dropin";
    private static final String TESTS = "src/test/java/shop/";
    private static final String ONLY_THE_ORACLE = "-Dtest=shop/annotation/*Test";
    private static final String LINE = "Proglog stands in for Kafka";
    private static final int OF_THE_ORACLE = 10;
    private static final int OF_ALL_VERSIONS = OF_THE_ORACLE + 9;

    private OutsideProjects projects;

    @BeforeAll
    void install(@TempDir Path folder) throws IOException, InterruptedException {
        projects = OutsideProjects.install(folder);
    }

    private Path springBoot4() throws IOException {
        Path program = projects.copy(PROJECT);
        PortableFiles.deleteTree(program.resolve(TESTS + "older"));
        return program;
    }

    private Path springBoot3(String version) throws IOException {
        Path program = projects.copy(PROJECT);
        Path pom = program.resolve("pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom)
                        .replace("4.2.1", version)
                        .replaceFirst(
                                "boot(</groupId>\\s*<artifactId>)spring-boot-starter-kafka",
                                "kafka$1spring-kafka")
                        .replace(">testcontainers-", ">"));
        return program;
    }

    // Returns what the build has printed.
    private String assertPasses(int tests, Path program, Path jdk, String... options)
            throws IOException, InterruptedException {
        String[] words =
                Stream.concat(Stream.of("test"), Stream.of(options)).toArray(String[]::new);
        Outcome outcome = projects.maven(program, jdk, words);

        assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        long passed = 0;
        for (Path report : files(program.resolve("target/surefire-reports"))) {
            String text = Files.readString(report);
            assertThat(text).doesNotContain("<skipped");
            passed += Pattern.compile("<testcase ").matcher(text).results().count();
        }
        assertThat(passed).isEqualTo(tests);
        return outcome.printed();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.toList();
        }
    }

    @Test
    void springKafka4AndTestcontainers2RunOnProglog() throws Exception {
        assertThat(assertPasses(OF_ALL_VERSIONS, springBoot4(), OutsideProjects.JAVA_25))
                .containsOnlyOnce(LINE);
    }

    @ParameterizedTest(name = "spring-kafka {1}, Testcontainers {2}")
    @CsvSource({"3.5.16, 3.3, 1.21", "3.3.13, 3.2, 1.19"})
    void olderVersionsRunOnProglog(String boot, String springKafka, String testcontainers)
            throws Exception {
        Path program = springBoot3(boot);
        int tests = OF_ALL_VERSIONS + 3;
        if (boot.startsWith("3.3")) { // its @ServiceConnection knows only the older container
            Files.delete(program.resolve(TESTS + "containers/ServiceConnectionTest.java"));
            tests--;
            Path bean = program.resolve(TESTS + "containers/ContainerBeanTest.java");
            Files.writeString(
                    bean,
                    Files.readString(bean)
                            .replace("kafka.Confluent", "containers.")
                            .replace("Confluent", ""));
        }

        assertThat(assertPasses(tests, program, OutsideProjects.java17())).containsOnlyOnce(LINE);

        assertThat(program.resolve("target/surefire-reports/TEST-shop.older.RulesTest.xml"))
                .content()
                .contains("/spring-kafka-test/" + springKafka, "/kafka/" + testcontainers);
    }

    @Test
    void theOracleRunsOnKafkaWithOneProperty() throws Exception {
        String printed =
                assertPasses(
                        OF_THE_ORACLE,
                        springBoot4(),
                        OutsideProjects.JAVA_25,
                        ONLY_THE_ORACLE,
                        "-Dproglog.dropin=false");

        assertThat(printed).doesNotContain(LINE);
    }

    @Test
    void theOracleRunsWithOurAnnotation() throws Exception {
        Path program = springBoot4();
        for (Path source : files(program.resolve(TESTS + "annotation"))) {
            Files.writeString(
                    source,
                    Files.readString(source)
                            .replace("org.springframework.kafka.test.context", "proglog.kafkatest")
                            .replace("EmbeddedKafka", "WithTestBroker"));
        }

        assertThat(assertPasses(OF_THE_ORACLE, program, OutsideProjects.JAVA_25, ONLY_THE_ORACLE))
                .doesNotContain(LINE);
    }

    @Test
    void aClassThatDoesNotFitFailsAtOnce() throws Exception {
        Path program = springBoot4();
        PortableFiles.deleteTree(program.resolve(TESTS + "embedded"));
        Path other = program.resolve("src/test/java/org/springframework/kafka/test");
        Files.writeString(
                Files.createDirectories(other).resolve("EmbeddedKafkaKraftBroker.java"),
                "package org.springframework.kafka.test; public class EmbeddedKafkaKraftBroker {}");

        Outcome outcome = projects.maven(program, OutsideProjects.JAVA_25, "test");

        assertThat(outcome.exitCode()).isOne();
        assertThat(outcome.printed()).contains("does not fit", "-Dproglog.dropin=false");
    }
}
