package proglog.discovery;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;

/// A connection that this node has opened to another one, for requests and messages.
///
/// They wait until both ends have sent a [Hello]. A request fails after its timeout, when too many
/// requests are unanswered, and when the connection ends. Thread-safe.
final class OutboundConnection extends SimpleChannelInboundHandler<PeerFrame> {

    private static final int MAX_UNANSWERED = 256;
    private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Greetings greetings;
    private final CompletableFuture<Channel> ready = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<Bytes>> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final CompletableFuture<IOException> ended = new CompletableFuture<>();
    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile @Nullable Hello other; // the event loop writes it, and heardNanos
    private volatile long heardNanos = System.nanoTime();
    private String sentClusterId = ""; // by the event loop

    OutboundConnection(Greetings greetings) {
        this.greetings = greetings;
    }

    /// True for the first caller, which opens the connection.
    boolean begin() {
        return begun.compareAndSet(false, true);
    }

    /// Completes when both ends have accepted each other; fails if one rejects.
    CompletableFuture<Channel> ready() {
        return ready;
    }

    /// The other node, once its [Hello] has come.
    Optional<Hello> other() {
        return Optional.ofNullable(other);
    }

    /// Completes when the connection has ended, with the reason.
    CompletableFuture<IOException> ended() {
        return ended;
    }

    CompletableFuture<Bytes> request(String type, Bytes payload, Duration timeout) {
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        if (unanswered.size() >= MAX_UNANSWERED) {
            answer.completeExceptionally(new IOException("too many requests are in flight"));
            return answer;
        }
        long id = ids.incrementAndGet();
        unanswered.put(id, answer);
        CompletableFuture<Bytes> ended =
                answer.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .whenComplete((_, failure) -> ended(id, failure));
        send(new PeerFrame.Request(id, type, payload), answer);
        return ended;
    }

    CompletableFuture<Void> tell(String type, Bytes payload) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        send(new PeerFrame.Message(type, payload), sent);
        return sent;
    }

    /// Ends the connection. Unanswered requests fail with `reason`.
    void close(IOException reason) {
        ended.complete(reason);
        ready.completeExceptionally(reason);
        unanswered.values().forEach(answer -> answer.completeExceptionally(reason));
    }

    private void ended(long id, @Nullable Throwable failure) {
        unanswered.remove(id);
        boolean isSilent = System.nanoTime() - heardNanos > MAX_SILENCE_NANOS;
        if (failure instanceof TimeoutException && isSilent) {
            close(new IOException("no response for too long"));
        }
    }

    // Fails `outcome` if the frame cannot be sent. Completes it for a message, which has no reply.
    private void send(PeerFrame frame, CompletableFuture<?> outcome) {
        var _ =
                ready.whenComplete((channel, failure) -> {
                    if (failure != null) {
                        outcome.completeExceptionally(failure);
                    } else if (!other().map(greetings::isOfOwnCluster).orElse(false)) {
                        IOException reason =
                                new IOException("this node has joined another cluster");
                        close(reason);
                        outcome.completeExceptionally(reason);
                    } else if (!channel.isWritable()) {
                        outcome.completeExceptionally(new IOException("the send queue is full"));
                    } else {
                        write(channel, frame, outcome);
                    }
                });
    }

    private static void write(Channel channel, PeerFrame frame, CompletableFuture<?> outcome) {
        ChannelFuture written = channel.writeAndFlush(frame);
        written.addListener(sent -> {
            if (!sent.isSuccess()) {
                outcome.completeExceptionally(sent.cause());
            } else if (frame instanceof PeerFrame.Message) {
                outcome.complete(null);
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        var _ = ended.thenAccept(_ -> end(context));
    }

    private static void end(ChannelHandlerContext context) {
        var _ = context.close();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            greet(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void greet(ChannelHandlerContext context) {
        Hello self = greetings.self();
        sentClusterId = self.clusterId();
        var _ = context.writeAndFlush(self);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, PeerFrame frame) {
        heardNanos = System.nanoTime();
        switch (frame) {
            case Hello hello -> greeted(context, hello);
            case PeerFrame.Refused refused ->
                    close(new IOException("it rejected this node: " + refused.reason()));
            case PeerFrame.Reply reply -> {
                CompletableFuture<Bytes> answer = unanswered.get(reply.id());
                if (answer != null) {
                    answer.complete(reply.payload());
                }
            }
            case PeerFrame.Failure failure -> {
                CompletableFuture<Bytes> answer = unanswered.get(failure.id());
                if (answer != null) {
                    answer.completeExceptionally(
                            new IOException("the other node could not respond"));
                }
            }
            case PeerFrame.Request _, PeerFrame.Message _ ->
                    throw new CorruptedFrameException("the called node may only reply");
        }
    }

    private void greeted(ChannelHandlerContext context, Hello other) {
        this.other = other;
        switch (greetings.judge(other)) {
            // This node has adopted the other's cluster, which waits to hear that.
            case Verdict.Welcome _ when !sentClusterId.equals(other.clusterId()) -> greet(context);
            case Verdict.Welcome _ -> ready.complete(context.channel());
            case Verdict.Itself _ -> close(new ItselfException());
            case Verdict.Refused refused ->
                    close(new IOException("this node rejected it: " + refused.reason()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close(new IOException("the connection has ended"));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(new IOException(Reason.of(cause), cause));
    }

    /// The other end is this node.
    static final class ItselfException extends IOException {

        ItselfException() {
            super("it is this node");
        }
    }
}
