package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.Bytes;

/// A node with a full or failing disk recovers, or exits with a reason.
@EnabledOnOs(value = OS.LINUX, disabledReason = "small disks are made by Linux")
final class FailingDiskTest {

    @TempDir private Path folder;
    private TestAgents agents;

    @BeforeEach
    void prepare() {
        agents = TestAgents.in(folder);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jraft", "course"})
    void appendsAgainOnceThereIsSpace(String engine) throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                ServeProcess.run("mount", "-t", "tmpfs", "-o", "size=16m", "tmpfs", disk.toString())
                        == 0,
                "a small disk can be mounted");
        try {
            Map<Setting, String> settings = agents.settings("a");
            settings.put(Setting.ENGINE, engine);
            settings.put(Setting.DATA_DIR, disk.resolve("data").toString());
            Agent agent = agents.start("a");
            agents.withClient(agent, log -> log.append(Bytes.utf8("before")));
            // The first requests to the admin port are slow, and an append waits for ten seconds.
            Background.until(() -> agents.isReady("a") && diskCheckIs("1"));
            Path filler = Files.createFile(disk.resolve("filler"));
            ServeProcess.run("dd", "if=/dev/zero", "of=" + filler, "bs=4k");

            try (var waiting =
                    Background.start(() ->
                            agents.withClient(
                                    agent, log -> log.append(Bytes.wrap(new byte[100_000]))))) {
                Background.until(() -> agent.log().consensus().obstacle().isPresent());
                assertThat(agent.log().consensus().obstacle().get())
                        .contains("No space left on device");
                assertThat(agents.isReady("a")).isFalse();
                assertThat(agents.admin("a", "/health/live").statusCode()).isEqualTo(200);
                Background.until(() -> diskCheckIs("0"));
                Files.delete(filler);

                assertThat(waiting.result()).isEqualTo(1);
            }
            assertThat(agents.<Long>withClient(agent, log -> log.append(Bytes.utf8("after"))))
                    .isEqualTo(2);
            assertThat(agent.failure()).isNotDone();
            Background.until(() -> agents.isReady("a") && diskCheckIs("1"));
        } finally {
            agents.close();
            ServeProcess.run("umount", disk.toString());
        }
    }

    // The series of the alert ProglogNotReady.
    private boolean diskCheckIs(String value) {
        String series = "proglog_health_holds\\{.*proglog_check=\"disk\".*} " + value + ".*";
        return agents.admin("a", "/metrics").body().lines().anyMatch(line -> line.matches(series));
    }

    // A supervisor starts it again until there is space.
    @Test
    @Tag("external")
    void exitsWithTheEngineAtomixAndContinuesAfterARestart() throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                ServeProcess.run("mount", "-t", "tmpfs", "-o", "size=16m", "tmpfs", disk.toString())
                        == 0,
                "a small disk can be mounted");
        try {
            Map<Setting, String> settings = agents.settings("a");
            settings.put(Setting.ENGINE, "atomix");
            settings.put(Setting.DATA_DIR, disk.resolve("data").toString());
            agents.withClient(agents.start("a"), log -> log.append(Bytes.utf8("before")));
            agents.stop("a");
            Path filler = Files.createFile(disk.resolve("filler"));
            ServeProcess.run("dd", "if=/dev/zero", "of=" + filler, "bs=4k");
            ServeProcess.run("truncate", "-s", "-1M", filler.toString());

            try (ServeProcess node = ServeProcess.start(folder, List.of(), settings)) {
                assertThat(node.exitCode()).as(node::printed).isEqualTo(1);
                assertThat(node.complained())
                        .startsWith("proglog: this node is out of service: ")
                        .contains("No space left on device");
            }
            Files.delete(filler);

            assertThat(
                            agents.<Long>withClient(
                                    agents.start("a"), log -> log.append(Bytes.utf8("after"))))
                    .isEqualTo(1);
        } finally {
            agents.close();
            ServeProcess.run("umount", disk.toString());
        }
    }

    @Test
    @Tag("long")
    void exitsIfItCannotStoreItsVote() throws Exception {
        Map<Setting, String> settings = agents.settings("a");
        Path data = Path.of(String.valueOf(settings.get(Setting.DATA_DIR)));
        Files.createDirectories(data.resolve("vote.room").resolve("something in its place"));

        try (ServeProcess node = ServeProcess.start(folder, List.of(), settings)) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.complained())
                    .startsWith("proglog: ")
                    .contains("could not be stored in " + data.resolve("vote"));
        }
    }
}
