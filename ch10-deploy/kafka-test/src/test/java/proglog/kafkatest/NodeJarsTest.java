package proglog.kafkatest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeJarsTest {

    @TempDir private Path cache;

    @Test
    void buildsThatRunSideBySideGetTheSameFiles() throws Exception {
        Callable<NodeJars> build = () -> NodeJars.unpack(cache);
        var threads = Executors.newCachedThreadPool();
        try {
            for (Future<NodeJars> one : threads.invokeAll(Collections.nCopies(3, build))) {
                NodeJars jars = one.get();
                assertThat(cache.toFile().listFiles()).containsExactly(jars.directory().toFile());
                assertThat(jars.directory().toFile().list())
                        .containsExactlyInAnyOrderElementsOf(jars.names());
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void repairsAFileThatIsMissingOrCorrupt() throws IOException {
        NodeJars jars = NodeJars.unpack(cache);
        Path lost = jars.directory().resolve(jars.names().get(2));
        Path corrupt = jars.directory().resolve(jars.names().get(3));
        byte[] ofLost = Files.readAllBytes(lost);
        byte[] ofCorrupt = Files.readAllBytes(corrupt);
        Files.delete(lost);
        Files.write(corrupt, new byte[ofCorrupt.length]);

        NodeJars.unpack(cache);

        assertThat(lost).hasBinaryContent(ofLost);
        assertThat(corrupt).hasBinaryContent(ofCorrupt);
    }

    // The first logback.xml counts, and only chapter 10's keeps the server log short.
    @Test
    void hasTheFlagsAndTheOrderOfTheLauncher() throws IOException {
        assertThat(NodeJars.unpack(cache).names())
                .startsWith("jvm.flags", "dev.flags", "ch10-deploy-0.1.0-SNAPSHOT.jar");
    }
}
