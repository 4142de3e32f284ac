package proglog.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;
import proglog.limits.RequestMemory;

/// A call that several threads may answer and close. The first close counts; whatever follows it is
/// dropped, and so is whatever follows the end of the server.
final class ThreadSafeCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    // The call's own context: the thread that closes the call may belong to no call, or to another.
    private final Context context = Context.current();
    private final Optional<CallMemory.Reservation> memory = CallMemory.ofCall();
    private final StampedLock transport;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile int readyBytes = 32 * 1024; // gRPC's default
    private int lastBytes; // of a response; guarded by lock
    private boolean isClosed; // guarded by lock
    private Optional<StatusRuntimeException> insteadOfOk = Optional.empty(); // guarded by lock

    /// @param transport is read-locked for each write, and write-locked once the server has stopped
    ThreadSafeCall(ServerCall<Q, A> call, StampedLock transport) {
        super(call);
        this.transport = transport;
    }

    @Override
    public void request(int messages) {
        whileOpen(() -> super.request(messages));
    }

    @Override
    public void sendHeaders(Metadata headers) {
        whileOpen(() -> super.sendHeaders(headers));
    }

    @Override
    public void sendMessage(A message) {
        whileOpen(() -> {
            if (hasMemoryFor(message)) {
                super.sendMessage(message);
                lastBytes =
                        message instanceof MessageLite sent ? sent.getSerializedSize() : readyBytes;
                noteUnread();
            } else {
                Statuses.close(this, Statuses.busy());
            }
        });
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        readyBytes = bytes;
        super.setOnReadyThreshold(bytes);
    }

    /// Notes that gRPC has called the stream ready.
    void onReady() {
        whileOpen(() -> {
            memory.ifPresent(CallMemory.Reservation::read);
            noteUnread();
        });
    }

    // It may have filled up again before gRPC says that it was ready.
    private void noteUnread() {
        if (!getMethodDescriptor().getType().serverSendsOneMessage() && !isReady()) {
            memory.ifPresent(reserved -> reserved.unread((long) readyBytes + lastBytes));
        }
    }

    // Only large responses of unary calls count. A small one is always sent: it may be all that
    // tells the client what has happened.
    private boolean hasMemoryFor(A answer) {
        return memory.isEmpty()
                || !getMethodDescriptor().getType().serverSendsOneMessage()
                || !(answer instanceof MessageLite message)
                || message.getSerializedSize() < RequestMemory.LARGE
                || memory.get().reserve(message.getSerializedSize());
    }

    @Override
    public void close(Status status, Metadata trailers) {
        whileOpen(() -> {
            isClosed = true;
            if (insteadOfOk.isPresent() && status.isOk()) {
                Statuses.addDetails(insteadOfOk.get(), trailers);
                super.close(insteadOfOk.get().getStatus(), trailers);
            } else {
                super.close(status, trailers);
            }
        });
    }

    /// From now on the call ends with `status` where the service closes it as OK.
    void replaceOk(StatusRuntimeException status) {
        whileOpen(() -> insteadOfOk = Optional.of(status));
    }

    private void whileOpen(Runnable action) {
        long stamp = transport.tryReadLock();
        if (stamp == 0) {
            return;
        }
        lock.lock();
        try {
            // Cancelled: the client or the connection is gone, and the service has not noticed yet.
            if (!isClosed && !context.isCancelled()) {
                action.run();
            }
        } finally {
            lock.unlock();
            transport.unlockRead(stamp);
        }
    }
}
