package mylog.node;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import mylog.client.ClusterClient;
import mylog.security.Tls;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.node.ManifestChecks;

/// Stage rollout.
final class Stage10kTest extends ManifestChecks.Disruptions {

    @Override
    protected Class<?> main() {
        return Pod.class;
    }

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }

    @Override
    protected ChannelCredentials credentials(Path certs) throws IOException {
        return Tls.forClient(certs, "root");
    }
}
