package proglog.torture.transactions;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/// Makes the responses that a client gets from a [Proxy]. Immutable.
///
/// @param protocol the newest protocol of which the client learns
/// @param addresses gives the proxy's address for that of a node
record Responses(Protocol protocol, UnaryOperator<InetSocketAddress> addresses) {

    private static final String FEATURE = "transaction.version";

    /// A node's `response`, with the proxy's addresses, and without a feature that is hidden.
    ByteBuffer forClient(RequestHeader header, ByteBuffer response) {
        ApiMessage data = AbstractResponse.parseResponse(response.duplicate(), header).data();
        switch (data) {
            case MetadataResponseData metadata ->
                    metadata.brokers()
                            .forEach(it ->
                                    redirect(
                                            it.host(),
                                            it.port(),
                                            (host, port) -> it.setHost(host).setPort(port)));
            case ProduceResponseData produced ->
                    produced.nodeEndpoints()
                            .forEach(it ->
                                    redirect(
                                            it.host(),
                                            it.port(),
                                            (host, port) -> it.setHost(host).setPort(port)));
            case FetchResponseData fetched when !fetched.nodeEndpoints().isEmpty() ->
                    fetched.nodeEndpoints()
                            .forEach(it ->
                                    redirect(
                                            it.host(),
                                            it.port(),
                                            (host, port) -> it.setHost(host).setPort(port)));
            case FindCoordinatorResponseData found -> {
                redirect(
                        found.host(),
                        found.port(),
                        (host, port) -> found.setHost(host).setPort(port));
                found.coordinators()
                        .forEach(it ->
                                redirect(
                                        it.host(),
                                        it.port(),
                                        (host, port) -> it.setHost(host).setPort(port)));
            }
            case ApiVersionsResponseData versions
                    when protocol == Protocol.OLD && versions.errorCode() == Errors.NONE.code() -> {
                versions.supportedFeatures().removeIf(feature -> feature.name().equals(FEATURE));
                versions.finalizedFeatures().removeIf(feature -> feature.name().equals(FEATURE));
            }
            default -> {
                return response;
            }
        }
        return encode(header, data);
    }

    /// Whether `response` tells a member of KIP-848 its partitions.
    static boolean hasAssignment(RequestHeader header, ByteBuffer response) {
        return header.apiKey() == ApiKeys.CONSUMER_GROUP_HEARTBEAT
                && AbstractResponse.parseResponse(response.duplicate(), header).data()
                        instanceof ConsumerGroupHeartbeatResponseData heartbeat
                && heartbeat.assignment() != null;
    }

    // A response with an error has no address.
    private void redirect(String host, int port, BiConsumer<String, Integer> change) {
        if (port > 0) {
            InetSocketAddress own = addresses.apply(new InetSocketAddress(host, port));
            change.accept(own.getAddress().getHostAddress(), own.getPort());
        }
    }

    /// A response to the Produce `request` after which the producer gives its batches up.
    static ByteBuffer demandingAbort(ByteBuffer request) {
        ByteBuffer bytes = request.duplicate();
        RequestHeader header = RequestHeader.parse(bytes);
        var body = new ByteBufferAccessor(bytes);
        return encode(
                header,
                AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), body)
                        .request
                        .getErrorResponse(0, Errors.TRANSACTION_ABORTABLE.exception())
                        .data());
    }

    static ByteBuffer encode(RequestHeader request, ApiMessage response) {
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(
                header.data(), header.headerVersion(), response, request.apiVersion());
    }
}
