package mylog.client;

import proglog.course.Client;
import proglog.course.ClientConfig;
import proglog.course.client.FollowingChecks;

/// Stage follow-leader.
final class Stage9bTest extends FollowingChecks {

    @Override
    protected Client client(ClientConfig config) {
        return new ClusterClient(config);
    }
}
