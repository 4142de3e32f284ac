package proglog.kafka.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.Limits;
import proglog.limits.ConnectionSlots;
import proglog.limits.LogThrottle;

/// Whatever a client without the password sends, no byte of it passes the log-in, and the
/// connection ends with one line in the audit log. Most steps are well-formed, so that the inputs
/// reach the end of each exchange.
final class KafkaLoginFuzzTest {

    private static final Pattern NONCE = Pattern.compile("r=([^,]+),s=");
    private static final Pattern AUDIT =
            Pattern.compile("unauthenticated (subject=\"ann\" )?reason=\"[ -~]{1,199}\" method.*");

    private static Users users;

    @BeforeAll
    static void open(@TempDir Path directory) throws IOException {
        String text = UsersFile.create().with("ann", UUID.randomUUID().toString()).text();
        users = Users.open(Files.writeString(directory.resolve("users"), text));
        users.close();
    }

    @FuzzTest(maxDuration = "2m")
    void admitsNobodyWithoutThePassword(FuzzedDataProvider data) {
        EmbeddedChannel channel =
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
                    }
                };
        channel.freezeTime();
        List<String> audit = new ArrayList<>();
        LogThrottle log = new LogThrottle(_ -> {});
        ConnectionSlots slots = new ConnectionSlots(1, 1, Duration.ZERO, log);
        Logins logins = new Logins(users, Runnable::run, audit::add, () -> 0);
        channel.pipeline()
                .addLast(
                        new Login(
                                logins,
                                new Client(channel, log),
                                Login.Exempt.CERTIFIED,
                                slots,
                                _ -> {},
                                same -> same));

        String nonce = "";
        for (int step = 0; step < 8 && data.remainingBytes() > 0; step++) {
            channel.writeInbound(step(data, nonce));
            for (ByteBuf out; (out = channel.readOutbound()) != null; out.release()) {
                Matcher found = NONCE.matcher(out.toString(UTF_8));
                nonce = found.find() ? found.group(1) : nonce;
            }
        }
        channel.runPendingTasks();
        channel.pipeline().fireUserEventTriggered(IdleStateEvent.ALL_IDLE_STATE_EVENT);
        channel.advanceTimeBy(Limits.FAILED_LOGIN_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        channel.runPendingTasks();

        assertFalse(channel.isOpen());
        assertTrue(channel.inboundMessages().isEmpty());
        assertNull(channel.attr(Caller.USER).get());
        assertEquals(1, audit.size());
        assertTrue(AUDIT.matcher(audit.getFirst()).matches(), audit.getFirst());
        channel.finishAndReleaseAll();
    }

    private static ByteBuf step(FuzzedDataProvider data, String nonce) {
        return switch (data.consumeInt(0, 4)) {
            case 0 ->
                    request(
                            new SaslHandshakeRequestData()
                                    .setMechanism(data.pickValue(SaslExchange.MECHANISMS)),
                            data.consumeInt(0, 1));
            case 1 ->
                    request(
                            new SaslAuthenticateRequestData().setAuthBytes(token(data, nonce)),
                            data.consumeInt(0, 2));
            case 2 -> frame(ByteBuffer.wrap(token(data, nonce)));
            case 3 -> request(new ApiVersionsRequestData(), data.consumeInt(0, 4));
            default -> Unpooled.wrappedBuffer(data.consumeBytes(data.consumeInt(0, 5000)));
        };
    }

    private static byte[] token(FuzzedDataProvider data, String nonce) {
        String name = data.consumeBoolean() ? "ann" : data.consumeString(1200);
        return switch (data.consumeInt(0, 3)) {
            case 0 -> "n,,n=%s,r=%s".formatted(name, data.consumeAsciiString(40)).getBytes(UTF_8);
            case 1 -> {
                String proof =
                        Base64.getEncoder()
                                .encodeToString(data.consumeBytes(data.consumeInt(0, 64)));
                yield "c=biws,r=%s,p=%s".formatted(nonce, proof).getBytes(UTF_8);
            }
            case 2 -> "\0%s\0%s".formatted(name, data.consumeString(20)).getBytes(UTF_8);
            default -> data.consumeBytes(data.consumeInt(0, 5000));
        };
    }

    private static ByteBuf request(ApiMessage body, int version) {
        var header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "", 0);
        return frame(
                RequestUtils.serialize(
                        header.data(), header.headerVersion(), body, (short) version));
    }

    private static ByteBuf frame(ByteBuffer bytes) {
        return Unpooled.buffer().writeInt(bytes.remaining()).writeBytes(bytes);
    }
}
