package proglog.course.client;

import java.time.Duration;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Connects the reader's client to the clusters of a check.
abstract class ClientChecks extends ServerChecks {

    /// The reader's client.
    protected abstract Client client(ClientConfig config);

    /// A client that has all the time it wants.
    final WatchedClient connect(ScriptedCluster cluster, String... seeds) {
        return connect(cluster, WatchedClient.AMPLE, WatchedClient.AMPLE, seeds);
    }

    final WatchedClient connect(
            ScriptedCluster cluster, Duration timeout, Duration patience, String... seeds) {
        return new WatchedClient(cluster, client(cluster.config(timeout, patience, seeds)));
    }
}
