package proglog.consensus;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The messages that a node sends and receives. A test can pause them, as if the node's process
/// were stopped. For many threads.
public final class Traffic implements ClientInterceptor, ServerInterceptor {

    /// A paused message, and the order in which it belongs.
    private record Held(SynchronizationContext order, Runnable message) {}

    private final List<Held> held = new ArrayList<>(); // guarded by this
    private final AtomicLong linkedBytes = new AtomicLong();
    private long left = Long.MAX_VALUE; // messages until it stops; guarded by this
    private volatile BooleanSupplier isDue = () -> false; // written by the test's thread

    /// Follows the messages of the node on `network`.
    static Traffic of(PeerNetwork network) {
        Traffic traffic = new Traffic();
        network.intercept(traffic);
        network.interceptCalls(traffic);
        network.interceptLinks(receivers -> link -> traffic.following(link, receivers));
        return traffic;
    }

    // A frame's bytes do not last, so the link's thread waits with it, as in a stopped process.
    private PeerLink.Receiver following(
            PeerLink link, Function<PeerLink, PeerLink.Receiver> receivers) {
        SynchronizationContext out = order();
        SynchronizationContext in = order();
        link.sendThrough(frame -> pass(out, 1, frame));
        PeerLink.Receiver receiver = receivers.apply(link);
        return new PeerLink.Receiver() {

            @Override
            public void received(PeerLink.Frame frame) throws IOException {
                CompletableFuture<Void> turn = new CompletableFuture<>();
                pass(in, 1, () -> turn.complete(null));
                turn.join();
                linkedBytes.addAndGet(frame.data().remaining());
                receiver.received(frame);
            }

            @Override
            public void closed(Exception reason) {
                pass(in, 0, () -> receiver.closed(reason));
            }
        };
    }

    /// The bytes of entries that the node has received over links.
    public long linkedBytes() {
        return linkedBytes.get();
    }

    /// Pauses all messages after this number of further ones, in either direction.
    public synchronized void stopAfter(int messages) {
        left = messages;
    }

    /// Pauses all messages from the first one on at which `condition` holds.
    void stopWhen(BooleanSupplier condition) {
        isDue = condition;
    }

    synchronized boolean hasStopped() {
        return left == 0;
    }

    /// Delivers the paused messages, in order.
    public void resume() {
        List<Held> late;
        synchronized (this) {
            late = List.copyOf(held);
            held.clear();
            left = Long.MAX_VALUE;
            late.forEach(one -> one.order().executeLater(one.message()));
        }
        late.forEach(one -> one.order().drain());
    }

    private void pass(SynchronizationContext order, int messages, Runnable message) {
        if (isDue.getAsBoolean()) {
            stopAfter(0);
        }
        synchronized (this) {
            if (left == 0) {
                held.add(new Held(order, message));
                return;
            }
            left -= messages;
            order.executeLater(message);
        }
        order.drain(); // without the lock: this may wait for others
    }

    private static SynchronizationContext order() {
        return new SynchronizationContext((_, _) -> {}); // the call may have ended
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        SynchronizationContext out = order();
        SynchronizationContext in = order();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {

                            @Override
                            public void onMessage(A answer) {
                                pass(in, 1, () -> super.onMessage(answer));
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                pass(in, 0, () -> super.onClose(status, trailers));
                            }
                        },
                        headers);
            }

            @Override
            public void sendMessage(Q request) {
                pass(out, 1, () -> super.sendMessage(request));
            }

            @Override
            public void halfClose() {
                pass(out, 0, super::halfClose);
            }
        };
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SynchronizationContext out = order();
        SynchronizationContext in = order();
        ServerCall<Q, A> answers =
                new SimpleForwardingServerCall<>(call) {

                    @Override
                    public void sendMessage(A answer) {
                        pass(out, 1, () -> super.sendMessage(answer));
                    }

                    @Override
                    public void close(Status status, Metadata trailers) {
                        pass(out, 0, () -> super.close(status, trailers));
                    }
                };
        return new SimpleForwardingServerCallListener<>(next.startCall(answers, headers)) {

            @Override
            public void onMessage(Q request) {
                pass(in, 1, () -> super.onMessage(request));
            }

            @Override
            public void onHalfClose() {
                pass(in, 0, super::onHalfClose);
            }
        };
    }
}
