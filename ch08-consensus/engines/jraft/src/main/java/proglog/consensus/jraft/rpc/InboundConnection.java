package proglog.consensus.jraft.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import proglog.consensus.jraft.threads.Mailbox;

/// What JRaft needs of a stream or a link on which another node calls. Thread-safe.
abstract class InboundConnection implements Connection {

    final PeerRpcServer server;

    /// One for each connection: JRaft sends the responses to AppendEntries in order, and a response
    /// that is missing on an older connection must not delay those on this one.
    private final AppendEntriesRequestProcessor appends;

    private final Mailbox waiting;

    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    InboundConnection(PeerRpcServer server) {
        this.server = server;
        this.waiting = server.resources().mailbox();
        this.appends = new AppendEntriesRequestProcessor(waiting);
    }

    /// Sends `response` without waiting, or drops it if the connection has ended.
    abstract void respond(RpcFrame response);

    /// Where the response to the call `id` goes.
    final Consumer<Message> responseTo(long id) {
        return response ->
                respond(new RpcFrame(id, server.readActivity().mark(response, System.nanoTime())));
    }

    /// Gives `entries` to JRaft on this thread, unless that might wait or overtake other entries.
    final boolean tryAppend(long id, AppendEntriesRequest entries) {
        return waiting.size() == 0 && server.tryAtOnce(entries, () -> append(id, entries));
    }

    /// Gives `entries` to JRaft on another thread, in order. Their bytes must not change. The
    /// leader bounds them: after a timeout it sends no more until a probe gets its response.
    final void appendLater(long id, AppendEntriesRequest entries) {
        PeerRpcServer.overload(waiting)
                .ifPresentOrElse(responseTo(id), () -> waiting.execute(() -> append(id, entries)));
    }

    private void append(long id, AppendEntriesRequest entries) {
        Consumer<Message> respond = responseTo(id);
        if (!hasEnded()) {
            server.rejection(entries)
                    .ifPresentOrElse(
                            respond,
                            () ->
                                    appends.handleRequest(
                                            new Responder(respond, Optional.of(this)), entries));
        }
    }

    final boolean hasEnded() {
        return hasEnded.get();
    }

    final void ended() {
        if (hasEnded.compareAndSet(false, true)) {
            server.ended(this);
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
