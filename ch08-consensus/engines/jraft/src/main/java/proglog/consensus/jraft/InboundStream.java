package proglog.consensus.jraft;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A gRPC stream with requests from another node, and the answers. For many threads.
final class InboundStream implements StreamObserver<RpcFrame>, Connection {

    private final PeerRpcServer server;
    private final ServerCallStreamObserver<RpcFrame> answers; // guarded by lock
    // One for each stream: JRaft sends the answers to AppendEntries in order, and an answer that is
    // missing on an older stream must not delay those on this one.
    private final AppendEntriesRequestProcessor appends;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isCompleted; // by this node; guarded by lock
    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    private InboundStream(PeerRpcServer server, ServerCallStreamObserver<RpcFrame> answers) {
        this.server = server;
        this.answers = answers;
        this.appends = new AppendEntriesRequestProcessor(server.executor());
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
        RpcContext context = new Context(id);
        executor.execute(() -> processor.handleRequest(context, message));
    }

    private static AppendEntriesRequestHeader header(AppendEntriesRequest request) {
        return AppendEntriesRequestHeader.newBuilder()
                .setGroupId(request.getGroupId())
                .setPeerId(request.getPeerId())
                .setServerId(request.getServerId())
                .build();
    }

    private void answer(RpcFrame answer) {
        lock.lock();
        try {
            if (!isCompleted && !hasEnded.get() && !answers.isCancelled()) {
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
            if (!isCompleted && !hasEnded.get()) {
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
            if (!isCompleted && !hasEnded.get() && !answers.isCancelled()) {
                isCompleted = true;
                answers.onError(
                        Status.ABORTED.withDescription("closed by Raft").asRuntimeException());
            }
        } finally {
            lock.unlock();
        }
        ended();
    }

    private void ended() {
        if (hasEnded.compareAndSet(false, true)) {
            server.ended(this);
            // It waits for the thread that handles the entries.
            Thread.ofVirtual().name("raft-stream-end").start(appends::destroy);
        }
    }

    @Override
    public @Nullable Object getAttribute(String key) {
        return attributes.get(key);
    }

    @Override
    public void setAttribute(String key, Object value) {
        attributes.put(key, value);
    }

    @Override
    public @Nullable Object setAttributeIfAbsent(String key, Object value) {
        return attributes.putIfAbsent(key, value);
    }

    private final class Context implements RpcContext {

        private final long id;

        Context(long id) {
            this.id = id;
        }

        @Override
        public void sendResponse(Object response) {
            answer(new RpcFrame(id, (Message) response));
        }

        @Override
        public Connection getConnection() {
            return InboundStream.this;
        }

        @Override
        public String getRemoteAddress() {
            return "a peer";
        }
    }
}
