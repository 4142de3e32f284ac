package proglog.cli.remote;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import proglog.grpc.cli.WaitNotice;
import proglog.loadbalance.Proglog;
import proglog.security.cli.SecureChannelOptions;

/// The server or cluster to call, with the client certificate. Immutable.
///
/// @param address a cluster, or a single server
/// @param certificates their directory, for TLS
/// @param name name of the client certificate
public record Target(String address, Optional<Path> certificates, Optional<String> name) {

    /// The prefix of a cluster's address.
    public static final String CLUSTER_SCHEME = "proglog:///";

    boolean isCluster() {
        return address.startsWith(CLUSTER_SCHEME);
    }

    /// Connects with chapter 9's client, on first use. The caller closes the connection.
    ClusterConnection connect() throws IOException {
        ChannelCredentials credentials = credentials();
        Proglog cluster = Proglog.connect(address, credentials);
        WaitNotice.waitFor(address, cluster.channel());
        WaitNotice.explainBy(new ClusterDiagnosis(cluster.channel(), Optional.empty())::find);
        return new ClusterConnection(cluster);
    }

    ChannelCredentials credentials() throws IOException {
        return SecureChannelOptions.credentials(certificates, name);
    }
}
