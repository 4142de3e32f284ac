package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.cluster.v1.SavePositionRequest;
import proglog.cluster.v1.SavePositionResponse;
import proglog.grpc.LogReplacedException;
import proglog.grpc.NotPermittedException;
import proglog.grpc.RemoteLog;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;

/// What a consumer makes of the responses and failures of its streams. The test is the server.
final class ConsumerStreamsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Status REJECTED =
            Status.UNAVAILABLE.withCause(new SSLHandshakeException("bad certificate"));

    private final ScriptedChannel channel = new ScriptedChannel();
    private final RemoteLog remote = new RemoteLog(channel);
    private final ConsumerStreams streams = new ConsumerStreams(remote, HOUR);
    private final Attempts attempts = new Attempts(HOUR);

    private static ConsumeResponse records(long first, int count) {
        var response = ConsumeResponse.newBuilder();
        response.addBatchesBuilder()
                .setFirstOffset(first)
                .addAllValues(Collections.nCopies(count, ByteString.EMPTY));
        return response.build();
    }

    private long nextAskedOffset() {
        return ((ConsumeRequest) channel.take().message()).getOffset();
    }

    @Test
    void aLaterStreamRereadsTheLastRecordAndReturnsTheNext() throws InterruptedException {
        channel.willRespond(records(5, 1), records(5, 2));
        try (var cursor = new ResumingCursor(streams::open, attempts, 5)) {
            assertThat(cursor.next().offset()).isEqualTo(5);
            var first = channel.take().call();
            first.respond(Status.UNAVAILABLE);

            assertThat(cursor.next().offset()).isEqualTo(6);
            assertThat(nextAskedOffset()).isEqualTo(5);
            assertThat(first.isCancelled).isTrue();
        }
    }

    @Test
    void pollsForWhatHasCome() throws InterruptedException {
        try (LogCursor stream = streams.open(0)) {
            assertThat(stream.poll(Duration.ZERO)).isEmpty();
            channel.take().call().respond(records(0, 2));

            assertThat(stream.isReady()).isTrue();
            assertThat(stream.poll(Duration.ZERO).map(LogRecord::offset)).contains(0L);
            assertThat(stream.poll(HOUR).map(LogRecord::offset)).contains(1L);
            assertThat(stream.isReady()).isFalse();
        }
    }

    @Test
    void looksUpTheRecordBeforeItsStartWhileItWaits() {
        try (LogCursor stream = streams.open(3)) {
            assertThat(nextAskedOffset()).isEqualTo(3);
            channel.willRespond(ConsumeResponse.getDefaultInstance());

            assertThat(stream.isReady()).isFalse();

            assertThat(nextAskedOffset()).isEqualTo(2);
            Background.until(() -> streams.beforeStart().isPresent());
        }
    }

    @Test
    void onlyALastingRejectionOfTheHandshakeIsFinal() {
        channel.willRespond(REJECTED, REJECTED);

        try (LogCursor patient = streams.open(0);
                LogCursor hasty = new ConsumerStreams(remote, Duration.ZERO).open(0)) {
            assertThatThrownBy(patient::next).isExactlyInstanceOf(LogUnavailableException.class);
            assertThatThrownBy(hasty::next)
                    .isInstanceOf(NotPermittedException.class)
                    .hasMessageStartingWith("a certificate is not accepted");
        }
    }

    @Test
    void isReadyToFailWhenItIsInterrupted() {
        try (LogCursor stream = streams.open(0);
                var cursor = new ResumingCursor(streams::open, attempts, 0)) {
            for (LogCursor one : List.of(stream, cursor)) {
                Thread.currentThread().interrupt();
                boolean isReady = one.isReady();

                assertThat(Thread.interrupted()).isTrue();
                assertThat(isReady).isTrue();
            }
        }
    }

    @Test
    void closesAStreamThatOpensWhileTheCursorIsClosed() {
        List<LogCursor> cursors = new ArrayList<>();
        cursors.add(
                new ResumingCursor(
                        offset -> {
                            cursors.getFirst().close();
                            return streams.open(offset);
                        },
                        attempts,
                        0));

        var _ = cursors.getFirst().isReady();

        assertThat(channel.take().call().isCancelled).isTrue();
    }

    @Test
    void aSaveNamesTheLastRecordAndFailsIfThatIsLost() throws InterruptedException {
        channel.willRespond(
                records(5, 1), SavePositionResponse.newBuilder().setIsStale(true).build());
        var consumer =
                new Consumer(
                        new ResumingCursor(streams::open, attempts, 5),
                        Optional::empty,
                        Optional.of("reader"),
                        new PositionsClient(channel, attempts),
                        new SeenOffsets(),
                        SendResults.NO_LISTENER);
        var _ = consumer.next();

        assertThatThrownBy(consumer::save)
                .isInstanceOf(LogReplacedException.class)
                .hasMessageContaining("offset 5, which this consumer has read, is lost");
        consumer.close();

        assertThat(channel.take().call().isCancelled).isTrue();
        assertThat(((SavePositionRequest) channel.take().message()).hasPreviousTimeNanos())
                .isTrue();
    }
}
