package proglog.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `./learn doctor`, with a Maven that says what it builds, and then finds no network.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "this Maven is a script for sh")
final class DoctorCommandTest {

    @TempDir private Path root;

    @Test
    void buildsWhatTheFirstCheckNeedsAndSaysHowFarItHasCome() throws IOException {
        ToyCourse toy = ToyStages.in(root);
        Files.delete(root.resolve("course/stages/target/built"));
        toy.write(
                "pom.xml", "<artifactId>maven-dependency-plugin</artifactId><version>1</version>");
        Path maven =
                toy.write(
                        "mvnw",
                        """
                        #!/bin/sh
                        echo '[INFO] Building Proglog 3: a toy 0.1-SNAPSHOT   [1/2]'
                        echo '[ERROR] Could not transfer artifact'
                        exit 1
                        """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(toy.learn("doctor"))
                .startsWith("2\n")
                .contains(
                        "building the course",
                        "  1 of 2: Proglog 3: a toy\n",
                        "[ERROR] Could not transfer artifact",
                        "The first build downloads Maven");
        assertThat(toy.read("target/learn-build.log")).startsWith("[INFO] Building");
    }

    @Test
    void buildsNothingAgain() throws IOException {
        assertThat(ToyStages.in(root).learn("doctor"))
                .startsWith("0\n")
                .doesNotContain("building")
                .contains("Maven has built the course here\nready: ./learn new\n");
    }
}
