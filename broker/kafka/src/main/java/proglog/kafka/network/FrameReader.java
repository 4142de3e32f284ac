package proglog.kafka.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.RequestKind;

/// Cuts the bytes of a connection into requests, each a length and so many bytes. It stops reading
/// while a request has no memory, or too many are in flight. For the connection's event loop.
///
/// The length alone takes no memory. The share of a request doubles as its bytes arrive, while the
/// budget has plenty; one of a usual size gets all at once. Otherwise the request waits for all
/// that it needs.
public final class FrameReader extends ChannelInboundHandlerAdapter {

    private static final int START_BYTES = Integer.BYTES + Short.BYTES; // the length and the API
    private static final int MIN_BYTES = 10; // a header
    private static final int USUAL_BYTES = 2 << 20;
    private static final int MAX_IN_FLIGHT = 8;

    private final MemoryPool budget;
    private final Client client;
    private final Supplier<Receiver> receivers;
    private final Deque<ByteBuf> unread = new ArrayDeque<>();
    private final ByteBuffer start = ByteBuffer.allocate(START_BYTES);
    private @Nullable Receiver receiver; // from the first request on
    private @Nullable Arriving arriving;
    private int inFlight;
    private int exclusiveInFlight;
    private boolean hasEnded;

    /// Takes the requests of one connection. No method blocks.
    public interface Receiver {

        /// Releases `request` and closes `share` when the request is needed no more, and runs
        /// `done` once, on any thread, when it has responded.
        void receive(ByteBuf request, MemoryPool.Share share, Runnable done);

        /// No request follows.
        void end();
    }

    /// The request that is being read.
    private final class Arriving {

        private final int length = start.getInt(0);
        private final RequestKind kind = RequestKind.of(start.getShort(Integer.BYTES));
        private final MemoryPool.Share share = client.share(budget);
        private final RequestFrame body = new RequestFrame();
        private int room = Math.min(length, Limits.FREE_BYTES); // what the body may have by now
        private Transfer transfer = newTransfer();
        private @Nullable CompletableFuture<?> granted; // once it has asked

        Arriving() {
            int limit = kind.maxBytes();
            if (length < MIN_BYTES || length > limit) {
                throw new IllegalArgumentException(
                        ("a request of %s bytes is outside the range %s to %s; lower"
                             + " max.request.size, or check that both sides agree on TLS")
                                .formatted(length, MIN_BYTES, limit));
            }
            body.add(Unpooled.wrappedBuffer(start.array()).skipBytes(Integer.BYTES), Short.BYTES);
        }

        private Transfer newTransfer() {
            return new Transfer(Transfer.Kind.REQUEST, client, share, length);
        }

        // False if it has to wait for the node.
        boolean read(ChannelHandlerContext context) {
            while (granted == null || granted.isDone()) {
                int count = consume(room - body.size(), body::add);
                if (count > 0) {
                    transfer.moved(count);
                }
                if (body.size() < room) {
                    transfer.watch();
                    return true;
                } else if (room == length && (granted != null || length <= Limits.FREE_BYTES)) {
                    deliver(context, this);
                    return true;
                } else if (exclusiveInFlight > 0) { // which may wait as long as the client likes
                    pause();
                    return false;
                } else if (granted != null) {
                    room = length;
                } else if (room == length || !tryGrow()) {
                    ask(context);
                }
            }
            return false;
        }

        private boolean tryGrow() {
            int size = length <= USUAL_BYTES ? length : Math.min(length, 2 * room);
            boolean hasGrown = share.tryGrow(size);
            if (hasGrown) {
                room = size;
            }
            return hasGrown;
        }

        private void ask(ChannelHandlerContext context) {
            pause();
            granted = share.ask(kind.memory(length));
            if (!granted.isDone()) {
                var _ = granted.thenRunAsync(() -> advance(context), context.executor());
            }
        }

        private void pause() {
            transfer.end();
            transfer = newTransfer();
        }
    }

    public FrameReader(MemoryPool budget, Client client, Supplier<Receiver> receivers) {
        this.budget = budget;
        this.client = client;
        this.receivers = receivers;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        unread.add((ByteBuf) message);
        advance(context);
    }

    // A client that wants no responses may close its connection right after its last request.
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hasEnded = true;
        advance(context);
    }

    private void advance(ChannelHandlerContext context) {
        try {
            boolean mayRead;
            do { // even without new bytes: a share that was granted must be watched
                mayRead = step(context);
            } while (mayRead && !unread.isEmpty());
            context.channel().config().setAutoRead(mayRead);
        } catch (RuntimeException failure) {
            exceptionCaught(context, failure);
        }
        if (hasEnded && unread.isEmpty()) {
            drop();
            if (receiver != null) {
                receiver.end();
            }
        }
    }

    // False if it has to wait.
    private boolean step(ChannelHandlerContext context) {
        var _ =
                consume(
                        start.remaining(),
                        (bytes, count) -> start.put(ByteBufUtil.getBytes(bytes.readSlice(count))));
        if (start.hasRemaining()) {
            return true;
        }
        if (arriving == null) {
            if (inFlight >= MAX_IN_FLIGHT) {
                return false;
            }
            var _ = receiver(); // which identifies the client
            arriving = new Arriving();
        }
        return arriving.read(context);
    }

    private Receiver receiver() {
        if (receiver == null) {
            receiver = receivers.get();
        }
        return receiver;
    }

    // Lets `target` read up to `most` unread bytes, piece by piece. Returns their number.
    private int consume(int most, ObjIntConsumer<ByteBuf> target) {
        int left = most;
        while (left > 0 && !unread.isEmpty()) {
            ByteBuf next = unread.element();
            int count = Math.min(left, next.readableBytes());
            target.accept(next, count);
            left -= count;
            if (!next.isReadable()) {
                unread.remove().release();
            }
        }
        return most - left;
    }

    private void deliver(ChannelHandlerContext context, Arriving request) {
        request.transfer.end();
        arriving = null;
        start.clear();
        int exclusive = request.kind == RequestKind.EXCLUSIVE ? 1 : 0;
        inFlight++;
        exclusiveInFlight += exclusive;
        receiver()
                .receive(
                        request.body.take(),
                        request.share,
                        () -> {
                            try {
                                context.executor().execute(() -> responded(context, exclusive));
                            } catch (RejectedExecutionException _) {
                                // the port is closed
                            }
                        });
    }

    private void responded(ChannelHandlerContext context, int exclusive) {
        client.responded();
        inFlight--;
        exclusiveInFlight -= exclusive;
        advance(context);
    }

    // Forgets the request being read.
    private void drop() {
        if (arriving != null) {
            arriving.body.take().release();
            arriving.share.close();
            arriving.transfer.end();
        }
        arriving = null;
        start.clear();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && inFlight == 0) {
            client.cutOff(
                    "the connection was idle for %s minutes; clients reconnect when needed"
                            .formatted(Limits.IDLE.toMinutes()));
        }
    }

    // TLS logs its own failures, and a client that is gone needs no line.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        unread.forEach(ByteBuf::release);
        unread.clear();
        drop();
        if (failure instanceof IOException || failure.getCause() instanceof IOException) {
            var _ = context.close();
        } else {
            client.cutOff(KafkaErrors.reason(failure));
        }
    }
}
