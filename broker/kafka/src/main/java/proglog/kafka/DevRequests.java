package proglog.kafka;

import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import proglog.kafka.network.Connection;
import proglog.kafka.network.RequestHandler;
import proglog.kafka.protocol.DevAdvice;
import proglog.kafka.protocol.Request;

/// Handles the requests to `proglog dev`. A topic may ask for any number of replicas and gets one,
/// so that an application runs with its settings for production. Thread-safe.
record DevRequests(RequestHandler apis, DevFetches fetches) implements RequestHandler {

    @Override
    public void handle(Request request, Connection connection) {
        ApiMessage body = request.body().map(AbstractRequest::data).orElse(null);
        if (body instanceof FetchRequestData fetch) {
            fetches.note(connection.client().channel(), request.header().clientId(), fetch);
        } else if (body instanceof CreateTopicsRequestData data) {
            data.topics().stream()
                    .filter(topic -> topic.replicationFactor() > 1)
                    .forEach(topic -> topic.setReplicationFactor((short) 1));
        }
        DevAdvice.during(() -> apis.handle(request, connection));
    }

    @Override
    public void responding(Request request, ApiMessage response) {
        apis.responding(request, response);
    }
}
