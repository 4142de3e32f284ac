package proglog.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counting the symptoms of a recovery in the server logs.
final class ServerLogMarkTest {

    @Test
    void countsOnlyTheLinesAfterTheMark(@TempDir Path directory) throws IOException {
        String stalled = "WARN Watchdog - this node is stalled: Raft does not respond\n";
        Path one = Files.writeString(directory.resolve("one"), stalled);
        Path two = Files.writeString(directory.resolve("two"), "");
        ServerLogMark mark = ServerLogMark.atEndOf(List.of(one, two));

        Files.writeString(one, stalled, StandardOpenOption.APPEND);
        Files.writeString(two, stalled + "partition 'a' is not changed yet, retrying\n");

        assertThat(mark.symptomsSince())
                .containsOnly(
                        entry("a node is stalled", 2L),
                        entry("a leader transfers its leadership", 0L),
                        entry("a change of voters fails", 1L));
    }
}
