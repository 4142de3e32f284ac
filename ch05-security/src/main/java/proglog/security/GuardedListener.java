package proglog.security;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import java.util.concurrent.atomic.AtomicBoolean;

/// Passes the requests that a [GuardedCall] admits to the service.
///
/// When a call is denied, the service is told that it was cancelled. When only further requests of
/// a stream are denied, the service is told that the client has finished. Not thread-safe, except
/// that a draining server may call [#onCancel] at any time.
final class GuardedListener<Q> extends SimpleForwardingServerCallListener<Q> {

    private final GuardedCall<Q, ?> call;
    private final AtomicBoolean isCancelled = new AtomicBoolean();
    private boolean isHalfClosed; // the service gets no more requests

    GuardedListener(GuardedCall<Q, ?> call, ServerCall.Listener<Q> service) {
        super(service);
        this.call = call;
    }

    @Override
    public void onMessage(Q request) {
        if (isUnary() ? call.admits() : call.admitsMore()) {
            super.onMessage(request);
        } else if (call.isRefused()) {
            forwardHalfClose();
        } else {
            endIfDenied();
        }
    }

    // A unary service handles its request only now, and the client decides when. So the permission
    // is checked again. In a stream, each request was checked when it arrived.
    @Override
    public void onHalfClose() {
        if (!isUnary() || call.admits()) {
            forwardHalfClose();
        } else {
            endIfDenied();
        }
    }

    private boolean isUnary() {
        return call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    private void forwardHalfClose() {
        if (!isHalfClosed && !call.isDenied()) {
            isHalfClosed = true;
            super.onHalfClose();
        }
    }

    @Override
    public void onReady() {
        if (!call.isDenied()) {
            super.onReady();
        }
    }

    // gRPC also calls this method for a denied call, once the call's status was delivered.
    @Override
    public void onComplete() {
        if (call.isDenied()) {
            endIfDenied();
        } else {
            super.onComplete();
        }
    }

    @Override
    public void onCancel() {
        if (isCancelled.compareAndSet(false, true)) {
            super.onCancel();
        }
    }

    private void endIfDenied() {
        if (call.isDenied()) {
            onCancel();
        }
    }
}
