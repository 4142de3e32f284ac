package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.limits.RequestMemory;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;

/// Calls that are each within the limits cannot exhaust the memory together.
final class CallMemoryTest {

    private static final int MIB = 1024 * 1024;

    private final RequestMemory memory = new RequestMemory(16 * MIB);
    private final InMemoryLog log = new InMemoryLog();
    private final Loopback loopback = new Loopback();
    private final LogServer server =
            loopback.start(LogServer.builder().memory(memory).serve(new LogService(log)));
    private final ManagedChannel channel = loopback.channel(server);
    private final RemoteLog remote = new RemoteLog(channel);

    @AfterEach
    void releasesEverything() {
        loopback.close();
        Background.until(() -> memory.reserved() == 0);
    }

    /// Reserves most of the memory, as other requests would.
    private RequestMemory.Reservation otherRequests() {
        RequestMemory.Reservation reservation = memory.reservation();
        assertThat(reservation.reserve(12 * MIB)).isTrue();
        return reservation;
    }

    // The server rejects a request on another thread, and handles one that is complete before that.
    // So a request of `bytes` never arrives completely on this channel.
    private ManagedChannel unfinished(LogServer target, int bytes) {
        Relay relay = loopback.relay(target);
        relay.passOnly(3L * bytes / 4);
        return loopback.channel(relay.address());
    }

    @Test
    void rejectsALargeRequestWhileMemoryIsShortAndTakesItLater() {
        Bytes value = Bytes.wrap(new byte[MIB]);
        try (var _ = otherRequests()) {
            assertThatThrownBy(() -> new RemoteLog(unfinished(server, MIB)).append(value))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessageContaining("try again");
            assertThat(remote.append(Bytes.utf8("a small one"))).isZero();
        }

        assertThat(remote.append(value)).isEqualTo(1);
    }

    @Test
    void rejectsWithResourceExhausted() {
        var client = LogGrpc.newBlockingStub(unfinished(server, 2 * MIB));
        try (var _ = otherRequests()) {
            assertThatThrownBy(() -> client.produce(Requests.zeros(2 * MIB)))
                    .satisfies(failure ->
                            assertThat(Status.fromThrowable(failure).getCode())
                                    .isEqualTo(Status.Code.RESOURCE_EXHAUSTED));
        }
        assertThat(log.offsets().isEmpty()).isTrue();
    }

    @Test
    void limitsOnlyTheNamedService() {
        try (var _ = otherRequests()) {
            var named = ClientStream.produce(unfinished(limiting("log.v1.Log"), 2 * MIB));
            named.send(Requests.zeros(2 * MIB));
            assertThat(named.code()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);

            var other = LogGrpc.newBlockingStub(loopback.channel(limiting("log.v1.Lo")));
            assertThat(other.produce(Requests.zeros(2 * MIB)).getCount()).isEqualTo(1);
        }
    }

    private LogServer limiting(String service) {
        var builder = LogServer.builder().memory(memory).limitMemoryOf(service);
        return loopback.start(builder.serve(new LogService(log)));
    }

    @Test
    void rejectsALargeAnswerWhileMemoryIsShort() {
        log.append(Bytes.wrap(new byte[MIB]));
        try (var _ = otherRequests()) {
            assertThatThrownBy(() -> remote.read(0))
                    .isInstanceOf(LogUnavailableException.class)
                    .hasMessageContaining("try again");
        }

        assertThat(remote.read(0).value().length()).isEqualTo(MIB);
    }

    @Test
    void answersTheEarlierRequestsOfAStreamBeforeItRejectsOne() {
        try (var _ = otherRequests()) {
            var stream = ClientStream.produce(unfinished(server, 2 * MIB));
            stream.send(Requests.record("a"));
            Background.until(() -> log.offsets().next() == 1);
            stream.send(Requests.zeros(2 * MIB));

            assertThat(Requests.offsets(stream.answers(1))).containsExactly(0L);
            assertThat(stream.code()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        }
        assertThat(log.offsets().next()).isEqualTo(1);
    }

    // It asks for no message, so gRPC reads no more than its window.
    private <Q, A> ClientCall<Q, A> unread(MethodDescriptor<Q, A> method, Q request) {
        ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        return call;
    }

    @Test
    void cutsOffAClientThatDoesNotReadALargeAnswerWhenAnotherNeedsItsMemory() {
        log.append(Bytes.wrap(new byte[12 * MIB]));
        var call = unread(LogGrpc.getConsumeMethod(), ConsumeRequest.getDefaultInstance());
        Background.until(() -> memory.reserved() >= 12 * MIB);

        try (RequestMemory.Reservation other = memory.reservation()) {
            Background.until(() -> other.reserve(MIB));
        }
        Background.until(() -> channel.getState(false) != ConnectivityState.READY);
        call.cancel("the test has ended", null);
    }

    @Test
    void cutsOffAClientWhoseUnreadStreamsTakeTooMuch() {
        for (int i = 0; i < 20; i++) {
            remote.append(Bytes.wrap(new byte[MIB]));
        }
        var calls =
                IntStream.range(0, 24)
                        .mapToObj(_ ->
                                unread(
                                        LogGrpc.getConsumeStreamMethod(),
                                        ConsumeRequest.getDefaultInstance()))
                        .toList();

        Background.until(() -> channel.getState(false) != ConnectivityState.READY);
        calls.forEach(call -> call.cancel("the test has ended", null));
    }

    @Test
    void freesTheMemoryOfAnsweredRequests() {
        var stream = ClientStream.produce(channel);
        for (int i = 0; i < 40; i++) {
            stream.send(Requests.zeros(MIB / 2));
            stream.answers(i + 1);
        }
        Background.until(() -> memory.reserved() == 0);
        stream.halfClose();

        assertThat(stream.code()).isEqualTo(Status.Code.OK);
        assertThat(LogGrpc.newBlockingStub(channel).consume(ConsumeRequest.getDefaultInstance()))
                .isNotNull();
    }
}
