package proglog.cli.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import proglog.consensus.EngineKind;

/// Arranges a local cluster without starting its nodes.
public final class LocalClusters {

    private LocalClusters() {}

    /// A plan with the default engine and no settings.
    public static ClusterPlan plan(int nodes, int port) {
        return new ClusterPlan(nodes, port, EngineKind.JRAFT, Map.of());
    }

    /// Makes this process count as `node` until the result is closed.
    public static Closeable lockPidFile(LocalNode node) throws IOException {
        Files.createDirectories(node.folder());
        PidFile file = new PidFile(node.pidFile());
        return file.lock(file.issueTicket());
    }
}
