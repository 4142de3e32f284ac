package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.CorruptLogException;

/// A bit has changed in the files of a stopped node. That node has the option to bootstrap.
@Tag("cluster")
final class DamagedDiskTest {

    private static final String STORE = "00000000000000000001.store";

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({"JRAFT, log", "COURSE, log-course"})
    @Tag("long")
    void aNodeSetsItsFilesAsideAndRejoins(EngineKind engine, String log) throws Exception {
        try (JoinedNodes nodes = JoinedNodes.in(folder, engine, "a", "b", "c")) {
            nodes.start("a", "b", "c");
            nodes.awaitVoters("a", "b", "c");
            nodes.append("the first record");
            nodes.awaitAll("the first record");
            nodes.stop("a");
            byte[] damaged = flipBit(folder.resolve("a").resolve(log).resolve(STORE));
            Path own = Files.writeString(folder.resolve("a/node.yaml"), "node-name: a");

            nodes.start("a");

            nodes.awaitVoters("a", "b", "c");
            nodes.append("two");
            nodes.awaitAll("the first record", "two");
            assertThat(folder.resolve("a/damaged").resolve(log).resolve(STORE))
                    .hasBinaryContent(damaged);
            assertThat(own).exists();
        }
    }

    @Test
    @Tag("long")
    void aNodeThatIsAloneRefusesAndKeepsItsFiles() throws Exception {
        try (JoinedNodes nodes = JoinedNodes.in(folder, EngineKind.JRAFT, "a")) {
            nodes.start("a");
            nodes.append("the first record");
            nodes.stop("a");
            byte[] damaged = flipBit(folder.resolve("a/log").resolve(STORE));

            assertThatThrownBy(() -> nodes.start("a"))
                    .hasStackTraceContaining(CorruptLogException.class.getName());

            assertThat(folder.resolve("a/log").resolve(STORE)).hasBinaryContent(damaged);
            assertThat(folder.resolve("a/damaged")).doesNotExist();
        }
    }

    private static byte[] flipBit(Path store) throws IOException {
        byte[] bytes = Files.readAllBytes(store);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("the first record")] ^= 1;
        Files.write(store, bytes);
        return bytes;
    }
}
