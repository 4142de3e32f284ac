package proglog.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Optional;
import proglog.limits.RequestMemory;

/// Reserves memory for requests while they arrive, and rejects a call when there is none left.
///
/// A unary call keeps its reservation until it ends. A stream keeps the memory of a request until
/// that request is answered. A client that stalls while others need its memory is disconnected,
/// unless it is a node, whose connection carries the calls of many. Thread-safe.
final class CallMemory extends ServerStreamTracer.Factory {

    private static final Context.Key<Reservation> OF_CALL = Context.key("proglog.memory");

    private final RequestMemory memory;
    private final Optional<String> limited;
    private final ConnectionLimiter connections;
    private final UnreadResponses unread;

    /// @param limited the only service that is limited, on a server for nodes
    CallMemory(RequestMemory memory, Optional<String> limited, ConnectionLimiter connections) {
        this.memory = memory;
        this.limited = limited.map(service -> service + "/");
        this.connections = connections;
        this.unread = new UnreadResponses(memory.limit()); // as much again, outside of the heap
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return limited.map(method::startsWith).orElse(true)
                ? new Reservation(memory.reservation())
                : new ServerStreamTracer() {
                    @Override
                    public void serverCallStarted(ServerCallInfo<?, ?> call) {
                        connections
                                .peer(call.getAttributes())
                                .ifPresent(ConnectionLimiter.Peer::use);
                    }
                };
    }

    /// The current call's reservation; empty when its method is not limited.
    static Optional<Reservation> ofCall() {
        return Optional.ofNullable(OF_CALL.get());
    }

    /// The memory of one call. gRPC calls it on several threads.
    final class Reservation extends ServerStreamTracer {

        private final RequestMemory.Reservation memory;
        private final ArrayDeque<Long> unanswered = new ArrayDeque<>(); // bytes; guarded by this
        private volatile Optional<ConnectionLimiter.Peer> client = Optional.empty(); // not a node
        private boolean isStream; // guarded by this
        private boolean isClosed; // guarded by this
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
            Optional<ConnectionLimiter.Peer> peer = connections.peer(call.getAttributes());
            peer.ifPresent(ConnectionLimiter.Peer::use);
            client = peer.filter(_ -> limited.isEmpty());
            client.ifPresent(known -> memory.shareConnection(known.traffic()::bytes));
        }

        /// Notes that `bytes` of a stream's responses wait for the client.
        synchronized void unread(long bytes) {
            if (!isClosed) {
                client.ifPresent(peer -> unread.add(this, bytes, peer));
            }
        }

        /// Notes that the client has read them.
        void read() {
            unread.remove(this);
        }

        private void awaitClient(long moved) {
            client.ifPresent(peer -> memory.awaitClient(moved, peer::cutOff));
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

        /// Reserves memory for a response; false when there is none.
        synchronized boolean reserve(long bytes) {
            if (isClosed || !memory.reserve(bytes)) {
                return false;
            }
            awaitClient(0);
            return true;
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
            awaitClient(bytes);
        }

        @Override
        public synchronized void inboundMessageRead(int number, long wireBytes, long plainBytes) {
            memory.clientIsDone();
            if (isStream) {
                unanswered.add(wireBytes);
            }
        }

        @Override
        public synchronized void outboundMessage(int number) {
            client.ifPresent(ConnectionLimiter.Peer::use);
            if (!unanswered.isEmpty()) {
                memory.release(unanswered.remove());
            }
        }

        @Override
        public synchronized void streamClosed(Status status) {
            isClosed = true;
            read();
            memory.close();
        }
    }
}
