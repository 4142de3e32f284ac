package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.agent.ReplicaLives.Stage;

/// Lets each call to the file system fail once, in each stage of the life of a leader and of a
/// follower, with and without compaction. The replica must get back in sync by itself, with its own
/// files and every acknowledged record. [FileFaults] runs the cases; `FAULTS_SEED` repeats a choice
/// of them, as far as the replicas make the same calls again.
@Tag("cluster")
@Tag("external")
@EnabledOnOs(OS.LINUX)
final class EveryFileCallFailsTest {

    private static final String SOURCE =
            "../ch03-storage/src/test/resources/proglog/storage/failing_disk.c";
    private static final int MINUTES = 15;
    private static final int SAMPLE = 40;

    private final long seed =
            Long.parseLong(
                    Objects.requireNonNullElse(
                            System.getenv("FAULTS_SEED"), String.valueOf(System.nanoTime())));

    @TempDir Path directory;

    @BeforeEach
    void compile() throws Exception {
        assumeTrue(
                ServeProcess.run("sh", "-c", "command -v gcc") == 0
                        || "true".equals(System.getenv("REQUIRE_POWER_CUT")),
                "needs gcc");
        assertThat(ServeProcess.run("gcc", "-shared", "-fPIC", "-O1", "-o", library(), SOURCE))
                .isZero();
    }

    private String library() {
        return directory.resolve("failing_disk.so").toString();
    }

    // The other stages wait for a cleaning, which is retried only after half a minute.
    @Test
    @Tag("long")
    @Timeout(value = MINUTES + 1, unit = TimeUnit.MINUTES)
    void aReplicaSurvivesASampleOfTheFailures() throws Exception {
        List<Stage> quick =
                Stream.of(Stage.values())
                        .filter(stage -> stage != Stage.COMPACTION && stage != Stage.TRIM)
                        .toList();
        run(quick.get(new Random(seed).nextInt(quick.size())), false, SAMPLE);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Timeout(value = MINUTES + 1, unit = TimeUnit.MINUTES)
    void aReplicaSurvivesTheFailureOfAnyCall(Stage stage) throws Exception {
        run(stage, false, Integer.MAX_VALUE);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    @Timeout(value = MINUTES + 1, unit = TimeUnit.MINUTES)
    void aReplicaSurvivesAPowerCutThatKeepsAnyOfTheUnsyncedNames(Stage stage) throws Exception {
        run(stage, true, Integer.MAX_VALUE);
    }

    // The process holds more than a thousand replicas for minutes. The flags of JavaCommand are for
    // short programs: their collector would stop all replicas for most of an election timeout.
    private static ProcessBuilder withFlagsOfANode() {
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@../tools/launcher/jvm.flags",
                "-cp",
                System.getProperty("java.class.path"),
                FileFaults.class.getName());
    }

    private void run(Stage stage, boolean cutsPower, int most)
            throws IOException, InterruptedException {
        System.out.println("FAULTS_SEED=" + seed);
        Path real = directory.toRealPath();
        Path output = real.resolve("output");
        ProcessBuilder builder = withFlagsOfANode();
        Stream.of(real, stage, cutsPower, seed, most)
                .map(String::valueOf)
                .forEach(builder.command()::add);
        builder.environment().put("LD_PRELOAD", library());
        builder.environment()
                .put("DISK_KEEPS", Files.createDirectory(real.resolve("keeps")).toString());
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            boolean hasPassed =
                    process.waitFor(MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
            List<String> lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
            List<String> results =
                    lines.stream().filter(line -> line.startsWith("RESULT")).toList();
            (hasPassed ? results : lines).forEach(System.out::println);

            assertThat(hasPassed).as("seed %s:%n%s", seed, String.join("\n", results)).isTrue();
        } finally {
            process.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
        }
    }
}
