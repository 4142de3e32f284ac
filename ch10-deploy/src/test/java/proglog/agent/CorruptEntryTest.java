package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Background;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CorruptLogException;
import proglog.LogCursor;

/// A synced record changes on the disk of a running node.
@Tag("cluster")
final class CorruptEntryTest {

    // The large ones push the first ones out of each node's memory.
    private static final List<String> TEXTS =
            Stream.concat(
                            Stream.of("whole", "damaged on b", "damaged on all"),
                            Collections.nCopies(44, "x".repeat(100_000)).stream())
                    .toList();

    @TempDir private Path folder;
    private TestAgents agents;

    @BeforeEach
    void append() throws IOException {
        agents = TestAgents.in(folder);
        agents.startThree();
        TEXTS.forEach(text -> agents.append(agents.leader(), text));
        agents.awaitAll(TEXTS.size());
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    @Tag("long")
    void isReadFromAnotherNodeAndReportedUntilTheDiskIsReplaced() throws Exception {
        damage("b", "damaged on b");

        assertHasAll(agents.agent("b").log());
        assertThat(agents.admin("b", "/metrics").body())
                .containsPattern("proglog_log_failures_total\\{[^}]*error_type=\"corrupt\"");
        assertThat(agents.admin("b", "/health/live").statusCode()).isEqualTo(200);

        agents.stop("b");
        Files.move(folder.resolve("node-b"), folder.resolve("old disk"));
        agents.start("b");
        Background.until(() -> agents.isReady("b"));

        assertHasAll(agents.agent("b").log());
        assertThat(agents.admin("b", "/metrics").body()).doesNotContain("\"corrupt\"");
    }

    @Test
    void failsTheReadIfNoNodeHasItWhole() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            damage(name, "damaged on all");
        }

        assertThatThrownBy(() -> agents.agent("b").log().read(2))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("node-b");
    }

    private static void assertHasAll(CommitLog log) throws InterruptedException {
        assertThat(log.read(1).value()).isEqualTo(Bytes.utf8(TEXTS.get(1)));
        try (LogCursor cursor = log.follow(0)) {
            for (int offset = 0; offset < TEXTS.size(); offset++) {
                var record = cursor.next();
                assertThat(record.offset()).isEqualTo(offset);
                assertThat(record.value()).isEqualTo(Bytes.utf8(TEXTS.get(offset)));
            }
            assertThat(cursor.isReady()).isFalse();
        }
    }

    private void damage(String name, String text) throws IOException {
        try (var stores =
                Files.newDirectoryStream(folder.resolve("node-" + name + "/log"), "*.store")) {
            Path store =
                    StreamSupport.stream(stores.spliterator(), false).sorted().toList().getFirst();
            try (RandomAccessFile file = new RandomAccessFile(store.toFile(), "rw")) {
                file.seek(Files.readString(store, StandardCharsets.ISO_8859_1).indexOf(text));
                file.write('?');
            }
        }
    }
}
