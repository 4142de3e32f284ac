package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.LoggedLines;

/// Complete nodes that restart at other addresses.
@ParameterizedClass
@EnumSource
@Tag("seconds")
final class MovedNodesTest {

    private final EngineKind engine;
    @TempDir private Path folder;

    MovedNodesTest(EngineKind engine) {
        this.engine = engine;
    }

    @Test
    @Tag("long")
    void logTheFormerAddressesWhenAllNodesMoved() throws Exception {
        try (JoinedNodes nodes = JoinedNodes.in(folder, engine, "a", "b");
                LoggedLines logged = LoggedLines.of(ReplicatedNode.class.getName())) {
            nodes.start("a", "b");
            nodes.awaitVoters("a", "b");
            String before = nodes.raftAddress("b");
            nodes.stop("a");
            nodes.stop("b");

            nodes.move("a", "b");
            nodes.start("a", "b");

            assertThat(logged.lines())
                    .anyMatch(line -> line.startsWith("WARN a at") && line.contains(before))
                    .anyMatch(line -> line.startsWith("WARN b at") && line.contains(before));
        }
    }
}
