package proglog.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;
import proglog.RequestMemory;

/// Reserves memory for requests while they arrive, and rejects a call when there is none left.
///
/// A unary call keeps its reservation until it ends. A stream keeps the memory of a request until
/// that request is answered. For many threads.
final class CallMemory extends ServerStreamTracer.Factory {

    private static final Context.Key<Reservation> OF_CALL = Context.key("proglog.memory");
    private static final ServerStreamTracer UNLIMITED = new ServerStreamTracer() {};

    private final RequestMemory memory;
    private final Predicate<String> isLimited; // by the full name of a method

    CallMemory(RequestMemory memory, Predicate<String> isLimited) {
        this.memory = memory;
        this.isLimited = isLimited;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return isLimited.test(method) ? new Reservation(memory.reservation()) : UNLIMITED;
    }

    /// The current call's reservation; empty when its method is not limited.
    static Optional<Reservation> ofCall() {
        return Optional.ofNullable(OF_CALL.get());
    }

    /// The memory of one call. gRPC calls it on several threads.
    static final class Reservation extends ServerStreamTracer {

        private final RequestMemory.Reservation memory;
        private final ArrayDeque<Long> unanswered = new ArrayDeque<>(); // bytes; guarded by this
        private boolean isStream; // guarded by this
        private boolean isExhausted; // guarded by this
        private Runnable onExhausted = () -> {}; // guarded by this

        private Reservation(RequestMemory.Reservation memory) {
            this.memory = memory;
        }

        @Override
        public Context filterContext(Context context) {
            return context.withValue(OF_CALL, this);
        }

        @Override
        public synchronized void serverCallStarted(ServerCallInfo<?, ?> call) {
            isStream = !call.getMethodDescriptor().getType().clientSendsOneMessage();
        }

        /// Runs `reject`, on a thread of its own, when there is no memory for a request.
        synchronized void onExhausted(Runnable reject) {
            onExhausted = reject;
            if (isExhausted) {
                reject();
            }
        }

        private void reject() {
            Thread.ofVirtual().name("reject").start(onExhausted);
        }

        /// Reserves memory for an answer; false when there is none.
        boolean reserve(long bytes) {
            return memory.reserve(bytes);
        }

        // Called for each part of a request. A stream's requests are counted once, without their
        // copies: RequestQueue bounds how many of them are handled at a time.
        @Override
        public synchronized void inboundWireSize(long bytes) {
            long more = isStream ? bytes : bytes * RequestMemory.COPIES;
            if (!isExhausted && !memory.reserve(more)) {
                isExhausted = true;
                reject();
            }
        }

        @Override
        public synchronized void inboundMessageRead(int number, long wireBytes, long plainBytes) {
            if (isStream) {
                unanswered.add(wireBytes);
            }
        }

        @Override
        public synchronized void outboundMessage(int number) {
            if (!unanswered.isEmpty()) {
                memory.release(unanswered.remove());
            }
        }

        @Override
        public void streamClosed(Status status) {
            memory.close();
        }
    }
}
