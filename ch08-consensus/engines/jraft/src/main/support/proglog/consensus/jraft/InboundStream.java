package proglog.consensus.jraft;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;

/// A gRPC stream with requests from another node, and the answers. For many threads.
final class InboundStream extends InboundConnection implements StreamObserver<RpcFrame> {

    private final ServerCallStreamObserver<RpcFrame> answers; // guarded by lock
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isCompleted; // by this node; guarded by lock

    private InboundStream(PeerRpcServer server, ServerCallStreamObserver<RpcFrame> answers) {
        super(server);
        this.answers = answers;
    }

    static InboundStream begin(PeerRpcServer server, StreamObserver<RpcFrame> answers) {
        var stream = (ServerCallStreamObserver<RpcFrame>) answers;
        InboundStream connection = new InboundStream(server, stream);
        server.begun(connection);
        stream.setOnCancelHandler(connection::ended);
        return connection;
    }

    @Override
    public void onNext(RpcFrame request) {
        Optional<Message> refusal = server.refusal(request.message());
        try {
            if (refusal.isPresent()) {
                answer(new RpcFrame(request.id(), refusal.get()));
            } else if (request.message() instanceof AppendEntriesRequest entries) {
                // One thread handles the entries of a leader, in order.
                handle(
                        appends,
                        entries,
                        request.id(),
                        appends.executorSelector().select(appends.interest(), header(entries)));
            } else {
                RpcProcessor<Message> processor = server.processor(request);
                Executor own = processor.executor();
                handle(
                        processor,
                        request.message(),
                        request.id(),
                        own == null ? server.executor() : own);
            }
        } catch (RejectedExecutionException _) {
            close(); // this node stops, or the stream has ended
        }
    }

    private <T extends Message> void handle(
            RpcProcessor<T> processor, T message, long id, Executor executor) {
        RpcContext context = context(id);
        executor.execute(() -> processor.handleRequest(context, message));
    }

    private static AppendEntriesRequestHeader header(AppendEntriesRequest request) {
        return AppendEntriesRequestHeader.newBuilder()
                .setGroupId(request.getGroupId())
                .setPeerId(request.getPeerId())
                .setServerId(request.getServerId())
                .build();
    }

    @Override
    void answer(RpcFrame answer) {
        lock.lock();
        try {
            if (!isCompleted && !hasEnded() && !answers.isCancelled()) {
                answers.onNext(answer);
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
                answers.onCompleted();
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
            if (!isCompleted && !hasEnded() && !answers.isCancelled()) {
                isCompleted = true;
                answers.onError(
                        Status.ABORTED.withDescription("closed by Raft").asRuntimeException());
            }
        } finally {
            lock.unlock();
        }
        ended();
    }
}
