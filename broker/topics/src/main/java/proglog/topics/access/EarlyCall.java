package proglog.topics.access;

import com.google.rpc.ErrorInfo;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import proglog.topics.replicas.Calls;

/// A call that has begun before the node has loaded the stored rules. One of those may allow the
/// call, so a denial at its start becomes a failure that clients retry.
final class EarlyCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private volatile boolean isAdmitted;

    EarlyCall(ServerCall<Q, A> call) {
        super(call);
    }

    @Override
    public void sendHeaders(Metadata headers) {
        isAdmitted = true;
        super.sendHeaders(headers);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (isAdmitted || status.getCode() != Status.Code.PERMISSION_DENIED) {
            super.close(status, trailers);
            return;
        }
        StatusRuntimeException retry =
                Calls.failure(
                        Status.Code.UNAVAILABLE,
                        "by this node's policy file %s, and the node has not loaded the cluster's rules yet"
                                .formatted(status.getDescription()),
                        ErrorInfo.newBuilder().setReason("LOG_UNAVAILABLE"));
        super.close(retry.getStatus(), Objects.requireNonNull(retry.getTrailers()));
    }
}
