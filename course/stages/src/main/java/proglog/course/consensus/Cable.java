package proglog.course.consensus;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import proglog.consensus.PeerNetwork;

/// The calls from and to one node. Once it is cut, their requests vanish, and no caller is told. It
/// does not see the links of SOFAJRaft. For many threads.
final class Cable implements ClientInterceptor, ServerInterceptor {

    private volatile boolean isCut;

    void plugInto(PeerNetwork network) {
        network.intercept(this);
        network.interceptCalls(this);
    }

    void cut() {
        isCut = true;
    }

    boolean isCut() {
        return isCut;
    }

    private void carry(Runnable signal) {
        if (!isCut) {
            signal.run();
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q request) {
                carry(() -> super.sendMessage(request));
            }

            @Override
            public void halfClose() {
                carry(super::halfClose);
            }
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q request) {
                carry(() -> super.onMessage(request));
            }

            @Override
            public void onHalfClose() {
                carry(super::onHalfClose);
            }
        };
    }
}
