package proglog.consensus.jraft;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// What JRaft needs of a stream or a link on which another node calls. For many threads.
abstract class InboundConnection implements Connection {

    final PeerRpcServer server;

    /// One for each connection: JRaft sends the answers to AppendEntries in order, and an answer
    /// that is missing on an older connection must not delay those on this one.
    final AppendEntriesRequestProcessor appends;

    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    InboundConnection(PeerRpcServer server) {
        this.server = server;
        this.appends = new AppendEntriesRequestProcessor(server.executor());
    }

    /// Sends `answer` without waiting, or drops it if the connection has ended.
    abstract void answer(RpcFrame answer);

    /// Where JRaft answers the call `id`.
    final RpcContext context(long id) {
        return new RpcContext() {

            @Override
            public void sendResponse(Object response) {
                answer(new RpcFrame(id, (Message) response));
            }

            @Override
            public Connection getConnection() {
                return InboundConnection.this;
            }

            @Override
            public String getRemoteAddress() {
                return "a peer";
            }
        };
    }

    final boolean hasEnded() {
        return hasEnded.get();
    }

    final void ended() {
        if (hasEnded.compareAndSet(false, true)) {
            server.ended(this);
            // It waits for the thread that handles the entries.
            Thread.ofVirtual().name("raft-stream-end").start(appends::destroy);
        }
    }

    @Override
    public final @Nullable Object getAttribute(String key) {
        return attributes.get(key);
    }

    @Override
    public final void setAttribute(String key, Object value) {
        attributes.put(key, value);
    }

    @Override
    public final @Nullable Object setAttributeIfAbsent(String key, Object value) {
        return attributes.putIfAbsent(key, value);
    }
}
