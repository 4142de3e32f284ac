package proglog.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.limits.RequestMemory;

/// Many large requests at the same time do not exhaust the memory.
final class BodyMemoryLimiterTest {

    private static final int MIB = 1024 * 1024;
    private static final String HEAD = "POST / HTTP/1.1\r\nHost: x\r\n";

    private final InMemoryLog log = new InMemoryLog();
    private final RequestMemory memory = new RequestMemory(12 * MIB); // 9 MiB for large ones
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                HttpServer.start(
                        TestServer.anyPort(),
                        TestServer.limits(),
                        new LogRoutes(log),
                        Optional.empty(),
                        memory);
    }

    @AfterEach
    void stop() {
        server.close();
        log.close();
        assertThat(memory.reserved()).isZero();
    }

    private static String body(int length) {
        String before = "{\"record\":{\"value\":\"";
        String after = "\"}}";
        return before + "A".repeat(length - before.length() - after.length()) + after;
    }

    private static String post(int length) {
        return HEAD + "Content-Length: " + length + "\r\n\r\n" + body(length);
    }

    /// Reserves the memory for large requests, as those that are being handled would.
    private RequestMemory.Reservation otherRequests() {
        RequestMemory.Reservation reservation = memory.reservation();
        assertThat(reservation.reserve(9 * MIB)).isTrue();
        return reservation;
    }

    @Test
    void reservesForTheBytesThatArriveAndNotForTheLength() throws IOException {
        try (RawClient client = RawClient.connect(server.address())) {
            String whole = post(2 * MIB + 3);
            client.send(whole.substring(0, 1000));
            Background.until(() -> memory.reserved() > 0);

            assertThat(memory.reserved()).isLessThan(3000);
            assertThat(client.send(whole.substring(1000)).answer().status()).isEqualTo(200);
        }
    }

    @Test
    void cutsOffAClientThatHasStalledWhenAnotherNeedsItsMemory() throws IOException {
        try (RawClient stalled = RawClient.connect(server.address());
                RequestMemory.Reservation other = memory.reservation()) {
            stalled.send(HEAD + "Content-Length: 9000000\r\n\r\n" + body(3 * MIB));
            Background.until(() -> memory.reserved() == 9 * MIB);

            Background.until(() -> other.reserve(MIB));
            assertThat(stalled.isClosed()).isTrue();
        }
    }

    @Test
    void refusesAChunkedRequestDuringItsBodyWhenMemoryIsShort() throws IOException {
        try (var _ = otherRequests();
                RawClient second = RawClient.connect(server.address())) {
            second.send(HEAD + "Transfer-Encoding: chunked\r\n\r\n180000\r\n" + body(0x180000));

            assertThat(second.answer().status()).isEqualTo(503);
        }
    }

    @Test
    void acceptsSmallRequestsWhenMemoryIsShort() throws IOException {
        try (var _ = otherRequests();
                RawClient small = RawClient.connect(server.address())) {
            assertThat(small.send(post(1023)).answer().status()).isEqualTo(200);
        }
    }

    @Test
    void refusesALargeResponseWhenMemoryIsShort() throws IOException {
        log.append(Bytes.wrap(new byte[2 * MIB]));
        try (var _ = otherRequests();
                RawClient reader = RawClient.connect(server.address())) {
            assertThat(reader.send(TestServer.get("/records/0")).answer().status()).isEqualTo(503);
        }
        Background.until(() -> memory.reserved() == 0);
        try (RawClient reader = RawClient.connect(server.address())) {
            assertThat(reader.send(TestServer.get("/records/0")).answer().status()).isEqualTo(200);
        }
    }
}
