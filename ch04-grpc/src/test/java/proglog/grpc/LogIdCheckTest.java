package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.InMemoryLog;
import proglog.LogUnavailableException;
import proglog.grpc.cli.ChannelOptions;
import proglog.v1.LogGrpc;

/// A client that names its log never reaches another one.
final class LogIdCheckTest {

    private final Loopback loopback = new Loopback();
    private final InMemoryLog log = new InMemoryLog();
    private final AtomicLong id = new AtomicLong(0xab);
    private final AtomicReference<Metadata> received = new AtomicReference<>(new Metadata());
    private final Channel channel =
            ClientInterceptors.intercept(
                    loopback.channel(
                            loopback.start(
                                    LogServer.builder()
                                            .identify(id::get)
                                            .serve(new LogService(log)))),
                    MetadataUtils.newCaptureMetadataInterceptor(received, new AtomicReference<>()));

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    void servesAClientThatDoesNotAsk() {
        assertThat(append(channel)).isZero();

        assertThat(received.get()).matches(headers -> !headers.containsKey(LogIdCheck.HEADER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "ab"})
    void tellsTheIdToAClientThatKnowsNoOther(String known) {
        assertThat(append(meantFor(known))).isZero();

        assertThat(received.get()).extracting(all -> all.get(LogIdCheck.HEADER)).isEqualTo("ab");
    }

    @Test
    void rejectsACallThatIsMeantForAnotherLog() {
        assertThat(rejection("cd"))
                .isInstanceOfSatisfying(
                        LogReplacedException.class,
                        other -> assertThat(other.isDeleted()).isFalse());
        assertThat(log.offsets().isEmpty()).isTrue();
    }

    @Test
    void isOnlyUnavailableWhileItDoesNotKnowTheId() {
        id.set(0);

        assertThat(rejection("ab")).isExactlyInstanceOf(LogUnavailableException.class);
    }

    @ParameterizedTest
    @CsvSource({"0, 2, OK", "0xab, 1, UNAVAILABLE"})
    void endsAStreamWhenAnIdThatItWasToldChanges(long before, int responses, Status.Code end) {
        id.set(before);
        var stream = ClientStream.produce(meantFor("0"));
        stream.send(Requests.record("old"));
        stream.answers(1);

        id.set(0xcd);
        stream.send(Requests.record("new"));
        stream.halfClose();

        assertThat(stream.code()).isEqualTo(end);
        assertThat(stream.answers()).hasSize(responses);
    }

    @Test
    void aClientLearnsThatItsLogWasDeleted() {
        StatusRuntimeException sent =
                DetailedStatus.status(
                        Status.Code.FAILED_PRECONDITION,
                        FailureDetails.LOG_REPLACED,
                        "it is gone",
                        Map.of("deleted", "true"));

        assertThat(((LogReplacedException) Failures.of(sent)).isDeleted()).isTrue();
    }

    private Channel meantFor(String known) {
        return ClientInterceptors.intercept(
                channel, ChannelOptions.attaching(List.of("proglog-log-id: " + known)));
    }

    private RuntimeException rejection(String known) {
        return Failures.of(
                catchThrowableOfType(StatusRuntimeException.class, () -> append(meantFor(known))));
    }

    private static long append(Channel channel) {
        return LogGrpc.newBlockingStub(channel).produce(Requests.record("a")).getOffset();
    }
}
