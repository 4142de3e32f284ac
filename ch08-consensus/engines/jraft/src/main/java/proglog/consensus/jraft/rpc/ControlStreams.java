package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.internals.LockedNode;
import proglog.consensus.jraft.threads.GroupThreads;

/// The gRPC streams that carry the heartbeats, votes and read requests of all `JRaftGroups` of a
/// node, in [ControlBatch]es: one stream to each other node, and one from each. Thread-safe.
///
/// The called node greets with an empty batch. Until then, and with a node of a version that does
/// not know the method, each group uses a stream of its own.
final class ControlStreams {

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PeerNetwork network;
    private final Duration linger;
    private final Map<String, Handler> served = new ConcurrentHashMap<>(); // by group
    private final Map<String, Peer> peers = new ConcurrentHashMap<>(); // by address

    /// Takes the requests for one group, without waiting.
    interface Handler {
        void handle(RpcFrame request, Consumer<Message> respond);
    }

    /// @param network of the cluster's own group, which serves [#accept]
    /// @param linger how long a periodic heartbeat waits for those of other groups
    ControlStreams(PeerNetwork network, Duration linger) {
        this.network = network;
        this.linger = linger;
    }

    /// Gives `handler` the requests for `group`, until the result is run.
    Runnable serve(String group, Handler handler) {
        served.put(group, handler);
        return () -> served.remove(group, handler);
    }

    /// The way for the requests of `group` to the node at `address`; empty while no stream is open.
    Optional<RpcTransport> to(String address, String group, RpcTransport.Listener listener) {
        Outgoing stream = peers.computeIfAbsent(address, Peer::new).stream();
        return stream.isGreeted && !stream.isBroken
                ? Optional.of(new Member(stream, group, listener, linger))
                : Optional.empty();
    }

    /// Serves the stream of another node.
    StreamObserver<ControlBatch> accept(StreamObserver<ControlBatch> responses) {
        // With a handler, gRPC drops the responses to a cancelled call.
        ((ServerCallStreamObserver<ControlBatch>) responses).setOnCancelHandler(() -> {});
        responses.onNext(new ControlBatch(List.of()));
        return new Incoming(responses);
    }

    private final class Incoming implements StreamObserver<ControlBatch> {

        private final StreamObserver<ControlBatch> responses; // guarded by this
        private final ControlBatch.Sender sender = new ControlBatch.Sender(this::send);
        private boolean hasEnded; // guarded by this

        Incoming(StreamObserver<ControlBatch> responses) {
            this.responses = responses;
        }

        // A worker queues all requests before it handles the first, so the responses form one
        // batch.
        @Override
        public void onNext(ControlBatch requests) {
            GroupThreads.WORKERS.execute(() -> requests.items().forEach(this::handle));
        }

        private void handle(ControlBatch.Item request) {
            Consumer<Message> respond =
                    response ->
                            sender.add(
                                    new ControlBatch.Item(
                                            request.group(),
                                            new RpcFrame(request.frame().id(), response)),
                                    Duration.ZERO);
            Handler handler = served.get(request.group());
            if (handler == null || !RpcFrame.isControl(request.frame().message())) {
                respond.accept(PeerRpcServer.NOT_SERVED);
            } else {
                handler.handle(request.frame(), respond);
            }
        }

        private synchronized void send(ControlBatch batch) {
            if (!hasEnded) {
                responses.onNext(batch);
            }
        }

        @Override
        public synchronized void onError(Throwable failure) {
            hasEnded = true;
        }

        @Override
        public synchronized void onCompleted() {
            hasEnded = true;
            responses.onCompleted();
        }
    }

    private final class Peer {

        private final PeerChannel channel;
        private Outgoing stream; // guarded by this

        Peer(String address) {
            channel = network.channel(address);
            stream = new Outgoing(channel);
            // A stream would stay on a connection that was given up.
            channel.onConnected(() -> GroupThreads.WORKERS.execute(this::reopen));
        }

        synchronized Outgoing stream() {
            if (stream.isBroken && System.nanoTime() - stream.openedNanos > RETRY_NANOS) {
                reopen();
            }
            return stream;
        }

        private synchronized void reopen() {
            stream.cancel();
            stream = new Outgoing(channel);
        }
    }

    private static final class Outgoing extends ClientCall.Listener<ControlBatch> {

        private final ClientCall<ControlBatch, ControlBatch> call;
        private final ControlBatch.Sender sender = new ControlBatch.Sender(this::send);
        private final Map<String, Member> members = new ConcurrentHashMap<>(); // by group
        private final long openedNanos = System.nanoTime();
        private volatile boolean isGreeted; // set once
        private volatile boolean isBroken; // set once

        Outgoing(PeerChannel channel) {
            Context caller =
                    Context.ROOT.attach(); // the stream outlives the call that needs it first
            try {
                call =
                        channel.newCall(
                                ControlBatch.METHOD,
                                CallOptions.DEFAULT.withExecutor(Runnable::run));
            } finally {
                Context.ROOT.detach(caller);
            }
            call.start(this, new Metadata());
            call.request(1);
        }

        private synchronized void send(ControlBatch batch) {
            if (!isBroken) {
                call.sendMessage(batch);
            }
        }

        synchronized void cancel() {
            isBroken = true;
            call.cancel("replaced", null);
        }

        @Override
        public void onMessage(ControlBatch responses) {
            isGreeted = true;
            call.request(1);
            GroupThreads.WORKERS.execute(() -> responses.items().forEach(this::deliver));
        }

        private void deliver(ControlBatch.Item response) {
            Member member = members.get(response.group());
            if (member != null) {
                member.listener().responded(response.frame());
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            isBroken = true;
            Exception failure = status.asException();
            members.values().forEach(member -> member.fail(failure));
        }
    }

    // One group's use of a stream. To fail it leaves the stream to the other groups.
    private record Member(
            Outgoing stream, String group, RpcTransport.Listener listener, Duration linger)
            implements RpcTransport {

        @Override
        public void send(RpcFrame request) {
            boolean isPeriodic =
                    request.message() instanceof AppendEntriesRequest
                            && !LockedNode.isConfirmingRead();
            stream.members.put(group, this);
            stream.sender.add(
                    new ControlBatch.Item(group, request), isPeriodic ? linger : Duration.ZERO);
            if (isBroken()) {
                fail(new RemotingException("the control stream has ended"));
            }
        }

        @Override
        public boolean isBroken() {
            return stream.isBroken;
        }

        @Override
        public void fail(Throwable failure) {
            stream.members.remove(group, this);
            listener.broke(this, failure);
        }
    }
}
