package proglog.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import proglog.loadbalance.Proglog;
import proglog.test.ProglogNode;

/// The last release's examples in Java work with today's libraries and today's node.
@Tag("slow")
@Tag("external")
@Tag("cluster")
final class LastReleaseExamplesTest {

    private static LastRelease release;

    @TempDir private Path classes;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException, InterruptedException {
        release = LastRelease.unpack(folder);
    }

    @ParameterizedTest
    @MethodSource("proglog.checks.ReleasedProgram#examplesWithTests")
    void anExamplePassesItsTests(ReleasedProgram example) throws IOException, InterruptedException {
        example.test(release, classes);
    }

    @Test
    void ourClientAppendsAndReads() throws IOException, InterruptedException {
        String classPath = ReleasedProgram.CLIENT.compile(release, classes);
        try (ProglogNode node = ProglogNode.start();
                Proglog client = node.connect()) {
            client.logs().create("greetings");
            String address = node.target().replace("proglog:///", "");

            Outcome outcome =
                    Outcome.of(
                            classes,
                            Map.of(),
                            ReleasedProgram.java(
                                    classPath, "Client", address, node.certificates().toString()));

            assertThat(outcome.printed().lines()).contains("0 hello from Java");
            assertThat(outcome.exitCode()).as(outcome.printed()).isZero();
        }
    }
}
