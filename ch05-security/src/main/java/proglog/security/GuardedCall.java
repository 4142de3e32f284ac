package proglog.security;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.concurrent.locks.ReentrantLock;

/// A call that ends as `PERMISSION_DENIED` at the first message after its permission is revoked.
///
/// Two threads use the call: the listener's thread checks requests, and the service's thread
/// responds. Once the call is denied, sending a response fails, and closing the call has no effect.
final class GuardedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private final Permit permit;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean closed; // by the service; guarded by lock
    private volatile boolean refused; // only responses still pass; written under the lock
    private volatile boolean denied; // the call has ended; written under the lock

    GuardedCall(ServerCall<Q, R> call, Permit permit) {
        super(call);
        this.permit = permit;
    }

    /// Whether the service may get a request. If not, the call has ended.
    boolean admits() {
        if (!permit.holds()) {
            deny();
            return false;
        }
        return !denied;
    }

    /// Whether the service may get another request of a stream.
    ///
    /// If not, the service may still acknowledge earlier appends; otherwise the client could not
    /// tell which records are stored. Responses that contain data stop as soon as requests do.
    boolean admitsMore() {
        if (permit.coversAnswers()) {
            return admits();
        }
        if (!permit.holds()) {
            refuse();
            return false;
        }
        return !refused && !denied;
    }

    /// Whether the call ends as denied once the service has responded to its pending requests.
    boolean isRefused() {
        return refused;
    }

    boolean isDenied() {
        return denied;
    }

    @Override
    public void sendHeaders(Metadata headers) {
        unlessDenied(() -> super.sendHeaders(headers));
    }

    @Override
    public void sendMessage(R message) {
        lock.lock();
        try {
            if (permit.coversAnswers() && !permit.holds()) {
                deny();
            }
            if (denied) {
                throw denial().asRuntimeException();
            }
            super.sendMessage(message);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        unlessDenied(() -> {
            closed = true;
            super.close(refused && status.isOk() ? denial() : status, trailers);
        });
    }

    @Override
    public boolean isCancelled() {
        return denied || super.isCancelled();
    }

    @Override
    public boolean isReady() {
        return !denied && super.isReady();
    }

    private void refuse() {
        unlessDenied(() -> {
            if (!refused && !closed) {
                refused = true;
                audit();
            }
        });
    }

    private void deny() {
        unlessDenied(() -> {
            if (!closed) {
                denied = true;
                audit();
                super.close(denial(), new Metadata());
            }
        });
    }

    private void unlessDenied(Runnable action) {
        lock.lock();
        try {
            if (!denied) {
                action.run();
            }
        } finally {
            lock.unlock();
        }
    }

    private void audit() {
        AuditLog.denied(this, permit.subject(), permit.access());
    }

    private Status denial() {
        return Status.PERMISSION_DENIED.withDescription(permit.denial());
    }
}
