package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import java.util.Optional;
import proglog.consensus.PeerChannel;

/// Carries requests over a gRPC stream. The listener is called on gRPC's event loop.
final class GrpcTransport implements RpcTransport, ClientResponseObserver<RpcFrame, RpcFrame> {

    private final Listener listener;
    private volatile boolean isBroken; // set once
    private volatile Optional<ClientCallStreamObserver<RpcFrame>> requests = Optional.empty();

    private GrpcTransport(Listener listener) {
        this.listener = listener;
    }

    static GrpcTransport open(
            PeerChannel channel, MethodDescriptor<RpcFrame, RpcFrame> method, Listener listener) {
        GrpcTransport transport = new GrpcTransport(listener);
        // Responses need no thread of their own: they are small, or go to a callback's executor.
        var options = CallOptions.DEFAULT.withExecutor(Runnable::run);
        ClientCalls.asyncBidiStreamingCall(channel.newCall(method, options), transport);
        return transport;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<RpcFrame> requests) {
        this.requests = Optional.of(requests);
    }

    @Override
    public void send(RpcFrame request) {
        try {
            requests.orElseThrow().onNext(request);
        } catch (RuntimeException failure) { // closed or cancelled meanwhile
            fail(failure);
        }
        if (isBroken) {
            fail(new RemotingException("the stream has ended"));
        }
    }

    @Override
    public void onNext(RpcFrame response) {
        listener.responded(response);
    }

    @Override
    public void onError(Throwable failure) {
        fail(failure);
    }

    @Override
    public void onCompleted() {
        fail(new RemotingException("the other node has ended the stream"));
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }

    @Override
    public void fail(Throwable failure) {
        isBroken = true;
        requests.ifPresent(observer -> observer.cancel("given up", failure));
        listener.broke(this, failure);
    }
}
