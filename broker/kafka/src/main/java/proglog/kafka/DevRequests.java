package proglog.kafka;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import proglog.HostPort;

/// Handles the requests of one connection to a [DevListener]. The node is the only broker, so every
/// address in a response becomes the one that suits this client. A topic may ask for any number of
/// replicas and gets one, so that an application runs with its settings for production. Immutable.
record DevRequests(RequestHandler apis, HostPort advertised) implements RequestHandler {

    static DevRequests of(RequestHandler apis, DevListener listener, Channel channel) {
        var local = (InetSocketAddress) channel.localAddress();
        var remote = (InetSocketAddress) channel.remoteAddress();
        return new DevRequests(
                apis, listener.advertised().apply(local.getAddress(), remote.getAddress()));
    }

    @Override
    public void handle(Request request, Connection connection) {
        if (request.body().map(AbstractRequest::data).orElse(null)
                instanceof CreateTopicsRequestData asked) {
            asked.topics().stream()
                    .filter(topic -> topic.replicationFactor() > 1)
                    .forEach(topic -> topic.setReplicationFactor((short) 1));
        }
        DevAdvice.during(() -> apis.handle(request, connection));
    }

    @Override
    public void responding(Request request, ApiMessage response) {
        String host = advertised.host();
        int port = advertised.port();
        switch (response) {
            case MetadataResponseData metadata ->
                    metadata.brokers().forEach(broker -> broker.setHost(host).setPort(port));
            case DescribeClusterResponseData cluster ->
                    cluster.brokers().forEach(broker -> broker.setHost(host).setPort(port));
            case FindCoordinatorResponseData found when found.errorCode() == Errors.NONE.code() ->
                    found.setHost(host).setPort(port);
            default -> {}
        }
        apis.responding(request, response);
    }
}
