package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.LoneBroker;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;
import proglog.security.Action;
import proglog.security.Subject;

/// A client on a [Connection] without a socket. Requests and responses pass through their encoding.
public final class EmbeddedClient implements AutoCloseable {

    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Queue<RequestHeader> sent = new ArrayDeque<>();
    private final Queue<String> logged = new ConcurrentLinkedQueue<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final MemoryPool requests = new MemoryPool(1 << 20);
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Connection connection;

    public EmbeddedClient(Action permitted, RequestHandler api) {
        this(caller(permitted), api);
    }

    public EmbeddedClient(Caller caller, RequestHandler api) {
        LogThrottle log = new LogThrottle(logged::add);
        var slot = new ConnectionSlots(1, 1, Duration.ZERO, log).admit(ADDRESS, () -> {});
        connection = Connection.start(new Client(channel, log), caller, slot.orElseThrow(), api);
    }

    public static Caller caller(Action permitted) {
        return new Caller(
                new Subject(permitted.policyName()), ADDRESS, Optional.of(LoneBroker.ACL));
    }

    public void send(ApiMessage body, int version) {
        var header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "test", 0);
        sent.add(header);
        inFlight.incrementAndGet();
        connection.receive(
                Unpooled.wrappedBuffer(
                        RequestUtils.serialize(
                                header.data(), header.headerVersion(), body, (short) version)),
                connection.client().share(requests),
                inFlight::decrementAndGet);
    }

    /// The channel, which is not thread-safe, once the connection has finished all requests.
    public EmbeddedChannel settled() {
        LoneBroker.await(() -> inFlight.get() == 0);
        return channel;
    }

    /// The next response, which must be small enough to be written in one piece.
    public ApiMessage receive() {
        ByteBuf frame = settled().readOutbound();
        assertThat(frame).as("a response; the server log has %s", logged).isNotNull();
        byte[] bytes = ByteBufUtil.getBytes(frame.skipBytes(Integer.BYTES));
        frame.release();
        return AbstractResponse.parseResponse(ByteBuffer.wrap(bytes), sent.remove()).data();
    }

    public String serverLog() {
        return String.join("\n", logged);
    }

    @Override
    public void close() {
        connection.end();
    }
}
