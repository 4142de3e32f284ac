package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.Unzipped;

/// Restores backups that earlier versions wrote.
final class EarlierVersionsTest {

    /// Of commit 9ac89fc7, from a running node with 350 records and a position.
    @Test
    @Tag("seconds")
    void restoresABackup(@TempDir Path folder) throws IOException {
        Unzipped.into(folder, EarlierVersionsTest.class, "backup-9ac89fc7.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            new Restore(agents.config("a")).from(folder.resolve("log.backup"));
            Agent agent = agents.start("a");

            assertThat(agent.log().positions().all(Deadline.after(Duration.ofSeconds(60))))
                    .isEqualTo(Map.of("billing", 100L));
            agents.awaitAll(350);
            assertThat(agent.log().offsets()).isEqualTo(new OffsetRange(0, 350));
            for (int i = 0; i < 350; i++) {
                assertThat(agent.log().read(i).value().toUtf8())
                        .isEqualTo("record " + i + " ".repeat(i * 10));
            }
        }
    }

    /// Of commit 9ac89fc7, over a link that stalled while records were appended.
    @Test
    @Tag("seconds")
    void restoresABackupWithAHoleAfterItsLastEntry(@TempDir Path folder) throws IOException {
        Unzipped.into(folder, EarlierVersionsTest.class, "backup-with-hole-9ac89fc7.zip");

        try (TestAgents agents = TestAgents.in(folder)) {
            new Restore(agents.config("a")).from(folder.resolve("hole.backup"));
            Agent agent = agents.start("a");

            agents.awaitAll(1050);
            assertThat(agent.log().read(1049).value().toUtf8()).isEqualTo("x".repeat(1000));
        }
    }
}
