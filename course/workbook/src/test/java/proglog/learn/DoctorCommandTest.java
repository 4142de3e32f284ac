package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./learn doctor`, with a Maven that only says what it builds.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "this Maven is a script for sh")
final class DoctorCommandTest {

    @TempDir private Path root;

    @Test
    void buildsWhatTheFirstCheckNeedsAndShowsHowFarItIs() throws IOException {
        ToyCourse toy = ToyCourse.in(root);
        Files.delete(root.resolve("ch03-toy/target/built"));
        Path maven =
                toy.write(
                        "mvnw",
                        """
                        #!/bin/sh
                        echo '[INFO] Building Proglog 3: a toy 0.1-SNAPSHOT   [1/2]'
                        """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(toy.learn("doctor"))
                .contains(
                        "  1 of 2: Proglog 3: a toy\n",
                        "Maven has built the course here\nready: ./learn new\n");
        assertThat(toy.read("target/learn-build.log")).startsWith("[INFO] Building");
    }

    @Test
    void buildsNothingAgain() throws IOException {
        assertThat(ToyCourse.in(root).learn("doctor"))
                .startsWith("0\n")
                .doesNotContain("building")
                .contains("ready: ./learn new\n");
    }
}
