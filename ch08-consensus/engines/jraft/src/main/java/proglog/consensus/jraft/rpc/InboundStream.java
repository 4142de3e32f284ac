package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.locks.ReentrantLock;

/// A gRPC stream with requests from another node, and the responses. Thread-safe.
final class InboundStream extends InboundConnection implements StreamObserver<RpcFrame> {

    private final ServerCallStreamObserver<RpcFrame> responses; // guarded by lock
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isCompleted; // by this node; guarded by lock

    private InboundStream(PeerRpcServer server, ServerCallStreamObserver<RpcFrame> responses) {
        super(server);
        this.responses = responses;
    }

    static InboundStream begin(PeerRpcServer server, StreamObserver<RpcFrame> responses) {
        var stream = (ServerCallStreamObserver<RpcFrame>) responses;
        InboundStream connection = new InboundStream(server, stream);
        server.begun(connection);
        stream.setOnCancelHandler(connection::ended);
        return connection;
    }

    @Override
    public void onNext(RpcFrame request) {
        if (RpcFrame.isAppend(request.message())) {
            appendLater(request.id(), (AppendEntriesRequest) request.message());
        } else {
            server.handle(request, responseTo(request.id()));
        }
    }

    @Override
    void respond(RpcFrame response) {
        lock.lock();
        try {
            if (!isCompleted && !hasEnded() && !responses.isCancelled()) {
                responses.onNext(response);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onCompleted() {
        lock.lock();
        try {
            if (!isCompleted && !hasEnded()) {
                isCompleted = true;
                responses.onCompleted();
            }
        } finally {
            lock.unlock();
        }
        ended();
    }

    @Override
    public void onError(Throwable failure) {
        ended();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (!isCompleted && !hasEnded() && !responses.isCancelled()) {
                isCompleted = true;
                responses.onError(
                        Status.ABORTED.withDescription("closed by Raft").asRuntimeException());
            }
        } finally {
            lock.unlock();
        }
        ended();
    }
}
