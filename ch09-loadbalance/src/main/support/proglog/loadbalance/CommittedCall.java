package proglog.loadbalance;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;

/// A read of committed records. It names its log in a header of its own, so a server of an earlier
/// version finds no name and rejects it. The client then tries another server.
final class CommittedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

    private static final Status TOO_OLD =
            Status.UNAVAILABLE.withDescription(
                    "the node runs an earlier version, which has no read_committed: upgrade it");

    CommittedCall(ClientCall<Q, A> call) {
        super(call);
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        super.start(
                new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (String.valueOf(status.getDescription()).contains("names no log")) {
                            super.onClose(TOO_OLD, new Metadata());
                        } else {
                            super.onClose(status, trailers);
                        }
                    }
                },
                headers);
    }
}
