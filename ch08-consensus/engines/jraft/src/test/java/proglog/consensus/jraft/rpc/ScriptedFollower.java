package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.storage.FileService;
import com.google.protobuf.Message;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import proglog.Background;
import proglog.consensus.ClusterNode;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.snapshots.SnapshotState;
import proglog.consensus.jraft.snapshots.Transfers;

/// An empty follower that stores nothing, and downloads a snapshot only as a test says. For many
/// threads.
public final class ScriptedFollower implements AutoCloseable {

    /// A request that has no response yet.
    public record Call(RpcFrame request, StreamObserver<RpcFrame> responses) {

        public InstallSnapshotRequest offer() {
            return (InstallSnapshotRequest) request.message();
        }

        void respond(Message response) {
            synchronized (responses) {
                responses.onNext(new RpcFrame(request.id(), response));
            }
        }

        /// Fails all calls of its stream, as a broken connection does.
        public void disconnect() {
            synchronized (responses) {
                responses.onError(Status.UNAVAILABLE.asException());
            }
        }
    }

    public final List<Call> offers = new CopyOnWriteArrayList<>();
    public final List<Call> heldAppends = new CopyOnWriteArrayList<>();
    public final AtomicInteger missedHeartbeats = new AtomicInteger();
    public volatile boolean holdsAppends;
    public volatile boolean missesHeartbeats;
    public volatile boolean rejectsHeartbeats;

    private final PeerNetwork network;
    private long lastIndex; // guarded by this

    public ScriptedFollower(PeerNetwork network) throws IOException {
        this.network = network;
        network.serve(() ->
                ServerServiceDefinition.builder("proglog.consensus.Raft")
                        .addMethod(RpcFrame.APPEND, ServerCalls.asyncBidiStreamingCall(this::serve))
                        .addMethod(
                                RpcFrame.CONTROL, ServerCalls.asyncBidiStreamingCall(this::serve))
                        .build());
        network.start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
    }

    public ClusterNode node() {
        return new ClusterNode("b", "127.0.0.1:" + network.address().getPort(), "127.0.0.1:1");
    }

    /// Waits for the offer of a snapshot with this number, from 0 on.
    public Call offer(int number) {
        Background.until(() -> offers.size() > number);
        return offers.get(number);
    }

    /// Fetches a byte of the offered snapshot. Returns false if the leader has withdrawn it.
    public boolean fetch(Call offer) {
        String uri = offer.offer().getUri();
        GetFileRequest request =
                GetFileRequest.newBuilder()
                        .setReaderId(Transfers.readerId(uri))
                        .setFilename(SnapshotState.FILE)
                        .setOffset(0)
                        .setCount(1)
                        .build();
        return FileService.getInstance().handleGetFile(request, null) instanceof GetFileResponse got
                && !got.hasErrorResponse();
    }

    public synchronized void install(Call offer) {
        InstallSnapshotRequest request = offer.offer();
        lastIndex = request.getMeta().getLastIncludedIndex();
        offer.respond(
                InstallSnapshotResponse.newBuilder()
                        .setTerm(request.getTerm())
                        .setSuccess(true)
                        .build());
    }

    /// Accepts the entries if they continue its log, and rejects them otherwise.
    public synchronized void append(Call call) {
        var request = (AppendEntriesRequest) call.request().message();
        boolean fits =
                request.getPrevLogIndex() <= lastIndex
                        && (!rejectsHeartbeats || RpcFrame.isAppend(request));
        if (fits) {
            lastIndex = Math.max(lastIndex, request.getPrevLogIndex() + request.getEntriesCount());
        }
        call.respond(
                AppendEntriesResponse.newBuilder()
                        .setTerm(request.getTerm())
                        .setSuccess(fits)
                        .setLastLogIndex(lastIndex)
                        .build());
    }

    /// Keeps only its first entry, as after a restart from an old copy of its disk.
    public synchronized void loseEntries() {
        lastIndex = 1;
    }

    private void handle(Call call) {
        switch (call.request().message()) {
            case InstallSnapshotRequest _ -> offers.add(call);
            case AppendEntriesRequest entries when holdsAppends && RpcFrame.hasEntries(entries) ->
                    heldAppends.add(call);
            case AppendEntriesRequest heartbeat
                    when missesHeartbeats && !RpcFrame.isAppend(heartbeat) ->
                    missedHeartbeats.incrementAndGet();
            case AppendEntriesRequest _ -> append(call);
            default -> call.respond(ErrorResponse.newBuilder().setErrorCode(0).build()); // a ping
        }
    }

    private StreamObserver<RpcFrame> serve(StreamObserver<RpcFrame> responses) {
        return new StreamObserver<>() {

            @Override
            public void onNext(RpcFrame request) {
                handle(new Call(request, responses));
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void close() {
        network.close();
    }
}
