package proglog.consensus;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Complete nodes, of which one leaves the cluster.
@ParameterizedClass
@EnumSource
@Tag("seconds")
final class LeavingNodeTest {

    private final EngineKind engine;
    @TempDir private Path folder;

    LeavingNodeTest(EngineKind engine) {
        this.engine = engine;
    }

    @Test
    @Tag("long")
    void theRemainingNodeOfTwoContinues() throws Exception {
        try (JoinedNodes nodes = JoinedNodes.in(folder, engine, "a", "b")) {
            nodes.willLeave("b");
            nodes.start("a", "b");
            nodes.awaitVoters("a", "b");
            nodes.append("one");

            nodes.stop("b");

            nodes.awaitVoters("a");
            nodes.append("two");
            nodes.awaitAll("one", "two");
        }
    }
}
