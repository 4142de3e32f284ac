package mylog.client;

import java.io.IOException;
import java.util.List;
import proglog.course.Client;
import proglog.course.ClientConfig;

/// Sends appends to a cluster's leader. Not thread-safe. The lesson is
/// `ch09-loadbalance/README.md`.
public final class ClusterClient implements Client {

    /// Store `config`. The servers may not be running yet.
    public ClusterClient(ClientConfig config) {
        throw new UnsupportedOperationException("stage find-leader");
    }

    /// Stage find-leader: find the leader with `GetServers`, cache it, and call its `Produce`.
    ///
    /// Stage follow-leader: when that fails, find the leader again and retry the call.
    ///
    /// Stage retries: give the append a producer id and a sequence number, the same in every retry.
    @Override
    public long append(List<byte[]> values) throws IOException, InterruptedException {
        throw new UnsupportedOperationException("stage find-leader");
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("stage find-leader");
    }
}
