package proglog.course.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestMethodOrder;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.SourceOrder;

/// What the checks of stages 9a to 9c share: the reader's client, and clusters that end with the
/// check.
@TestMethodOrder(SourceOrder.class)
abstract class ClientChecks {

    private final List<ScriptedCluster> clusters = new ArrayList<>();

    /// The reader's client.
    protected abstract Client client(ClientConfig config);

    /// Starts three servers, of which `leader` leads.
    final ScriptedCluster cluster(Wiring wiring, String leader) throws IOException {
        clusters.add(ScriptedCluster.start(wiring));
        clusters.getLast().elect(leader);
        return clusters.getLast();
    }

    /// A client that has all the time it wants.
    final WatchedClient connect(ScriptedCluster cluster, String... seeds) {
        return connect(cluster, WatchedClient.AMPLE, WatchedClient.AMPLE, seeds);
    }

    final WatchedClient connect(
            ScriptedCluster cluster, Duration timeout, Duration patience, String... seeds) {
        return new WatchedClient(cluster, client(cluster.config(timeout, patience, seeds)));
    }

    @AfterEach
    final void stopTheServers() {
        clusters.forEach(ScriptedCluster::close);
    }
}
