package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.SettableClock;
import proglog.v1.ConsumeRequest;
import proglog.v1.LogGrpc;
import proglog.v1.Record;

/// [LogService#consume].
final class ConsumeTest {

    private final Loopback loopback = new Loopback();
    private final SettableClock clock = new SettableClock();
    private final InMemoryLog log = new InMemoryLog(clock);
    private final LogGrpc.LogBlockingStub client =
            LogGrpc.newBlockingStub(loopback.channel(loopback.serve(log)));

    @AfterEach
    void stop() {
        loopback.close();
    }

    @Test
    void returnsTheRecordAtAnOffset() {
        log.append(Bytes.utf8("a"));
        Instant second = clock.advance(Duration.ofSeconds(1));
        log.append(Bytes.utf8("b"));

        Record found = client.consume(at(1).build()).getRecord();

        assertThat(found.getValue().toStringUtf8()).isEqualTo("b");
        assertThat(found.getOffset()).isEqualTo(1);
        assertThat(Instant.EPOCH.plusNanos(found.getAppendTimeUnixNanos())).isEqualTo(second);
    }

    @Test
    void returnsTheFirstRecordFromATimeOn() {
        log.append(Bytes.utf8("old"));
        Instant later = clock.advance(Duration.ofSeconds(10));
        log.append(Bytes.utf8("new"));

        long time = Wire.unixNanos(later.minusSeconds(5));
        Record found =
                client.consume(ConsumeRequest.newBuilder().setFromTimeUnixNanos(time).build())
                        .getRecord();

        assertThat(found.getOffset()).isEqualTo(1);
    }

    @Test
    void failsWithTheRangeForAnUnknownOffset() {
        log.append(Bytes.utf8("a"));

        assertFails(
                () -> client.consume(at(1).build()),
                Status.Code.OUT_OF_RANGE,
                "offset 1 is outside [0, 1)");
    }

    @Test
    void waitsForAFreshServerUntilTheDeadline() {
        log.append(Bytes.utf8("a"));
        ConsumeRequest fresh = at(0).setAtLeastOffset(5).build();
        var _ = client.consume(at(0).build()); // connected, so that only the log can be late
        var hurried = client.withDeadlineAfter(500, TimeUnit.MILLISECONDS);

        assertThatThrownBy(() -> hurried.consume(fresh))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure ->
                                assertThat(failure.getStatus().getCode())
                                        .isEqualTo(Status.Code.DEADLINE_EXCEEDED));
    }

    private static void assertFails(Runnable call, Status.Code code, String description) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure -> {
                            assertThat(failure.getStatus().getCode()).isEqualTo(code);
                            assertThat(failure.getStatus().getDescription()).isEqualTo(description);
                        });
    }

    private static ConsumeRequest.Builder at(long offset) {
        return ConsumeRequest.newBuilder().setOffset(offset);
    }
}
