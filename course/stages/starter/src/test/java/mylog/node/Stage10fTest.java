package mylog.node;

import mylog.client.ClusterClient;
import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.node.ImageChecks;

/// Stage image.
final class Stage10fTest extends ImageChecks {

    @Override
    protected Class<?> main() {
        return Pod.class;
    }

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }
}
