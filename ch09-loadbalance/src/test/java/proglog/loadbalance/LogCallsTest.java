package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.OutcomeUnknownException;
import proglog.grpc.NotPermittedException;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.logs.v1.RecoverLogRequest;

/// How a call names its log, and what its failure means.
final class LogCallsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final LogInfo ORDERS = LogInfo.newBuilder().setName("orders").build();

    private final ScriptedChannel channel = new ScriptedChannel();
    private final LogCalls calls = new LogCalls(new Attempts(HOUR), new SplittableRandom(1));

    private LogInfo read(Object... responses) {
        channel.willRespond(responses);
        return calls.read(
                channel, LogsGrpc.getDescribeLogMethod(), DescribeLogRequest.getDefaultInstance());
    }

    private LogInfo change(Object... responses) {
        channel.willRespond(responses);
        return calls.change(
                channel, LogsGrpc.getRecoverLogMethod(), RecoverLogRequest::getDefaultInstance);
    }

    @Test
    void namesTheLogAndItsIdIfThatIsKnown() {
        assertThat(LogCalls.naming("orders", 0)).hasToString("Metadata(proglog-log=orders)");
        assertThat(LogCalls.naming("orders", 255))
                .hasToString("Metadata(proglog-log=orders,proglog-log-of-id=ff)");
        assertThatIllegalArgumentException().isThrownBy(() -> LogCalls.naming("caf\u00e9", 0));
    }

    @Test
    void givesEachRequestAnotherId() {
        assertThat(calls.newRequestId()).isPositive().isNotEqualTo(calls.newRequestId());
    }

    @Test
    void retriesUntilAServerResponds() {
        assertThat(read(Status.UNAVAILABLE, ORDERS)).isEqualTo(ORDERS);
        assertThat(change(Status.UNAVAILABLE, ORDERS)).isEqualTo(ORDERS);
    }

    @Test
    void onlyAChangeWithoutAResponseMayHaveHappened() {
        assertThatThrownBy(() -> read(Status.UNAVAILABLE, Status.PERMISSION_DENIED))
                .isInstanceOf(NotPermittedException.class);
        assertThatThrownBy(() -> change(Status.UNAVAILABLE, Status.PERMISSION_DENIED))
                .isInstanceOf(OutcomeUnknownException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_FOUND, java.lang.IllegalArgumentException, why",
        "ALREADY_EXISTS, java.lang.IllegalArgumentException, why",
        "RESOURCE_EXHAUSTED, java.lang.IllegalArgumentException, why",
        "FAILED_PRECONDITION, java.lang.IllegalStateException, why",
        "UNIMPLEMENTED, java.lang.IllegalStateException, the server has no topics"
    })
    void doesNotRetryARejection(Status.Code code, Class<?> type, String message) {
        assertThatThrownBy(() -> change(code.toStatus().withDescription("why")))
                .isInstanceOf(type)
                .hasMessageStartingWith(message);
        assertThat(channel.untaken()).isOne();
    }
}
