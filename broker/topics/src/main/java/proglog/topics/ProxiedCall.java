package proglog.topics;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;

/// Forwards a client's call to another node. It reads a message from one side only when the other
/// side is ready, so it buffers few messages. The deadline and a cancellation go with the call's
/// context.
final class ProxiedCall<Q, A> extends ServerCall.Listener<Q> {

    private final ServerCall<Q, A> client;
    private final ClientCall<Q, A> node;
    private final AtomicBoolean owesRequest = new AtomicBoolean(true);
    private final AtomicBoolean owesResponse = new AtomicBoolean();

    private ProxiedCall(ServerCall<Q, A> client, ClientCall<Q, A> node) {
        this.client = client;
        this.node = node;
    }

    static <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> client, ClientCall<Q, A> node, Metadata headers) {
        ProxiedCall<Q, A> passed = new ProxiedCall<>(client, node);
        client.sendHeaders(new Metadata());
        node.start(passed.new Responses(), headers);
        node.request(1);
        passed.askClient();
        return passed;
    }

    // gRPC does not tell a call with one request that it is ready.
    private void askClient() {
        boolean sendsOne = client.getMethodDescriptor().getType().clientSendsOneMessage();
        if ((sendsOne || node.isReady()) && owesRequest.compareAndSet(true, false)) {
            client.request(1);
        }
    }

    private void askNode() {
        boolean sendsOne = client.getMethodDescriptor().getType().serverSendsOneMessage();
        if ((sendsOne || client.isReady()) && owesResponse.compareAndSet(true, false)) {
            node.request(1);
        }
    }

    @Override
    public void onMessage(Q request) {
        node.sendMessage(request);
        owesRequest.set(true);
        askClient();
    }

    @Override
    public void onHalfClose() {
        node.halfClose();
    }

    @Override
    public void onCancel() {
        node.cancel("the client's call has ended", null);
    }

    @Override
    public void onReady() {
        askNode();
    }

    private final class Responses extends ClientCall.Listener<A> {

        @Override
        public void onMessage(A response) {
            client.sendMessage(response);
            owesResponse.set(true);
            askNode();
        }

        @Override
        public void onReady() {
            askClient();
        }

        // The client may retry: these two codes concern the connection to the node, and not the
        // call.
        @Override
        public void onClose(Status status, Metadata trailers) {
            boolean isLost =
                    status.getCode() == Status.Code.UNIMPLEMENTED
                            || status.getCode() == Status.Code.CANCELLED;
            client.close(
                    isLost
                            ? Status.UNAVAILABLE.withDescription(
                                    "the node with the replica has stopped serving it")
                            : status.withCause(null),
                    trailers);
        }
    }
}
