package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.InsecureChannelCredentials;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Batch;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.grpc.LogReplacedException;
import proglog.grpc.RemoteLog;

/// A running client notices that the log at its address is another one.
final class ReplacedLogTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Instant MONDAY = Instant.parse("2026-11-02T08:00:00Z");
    private static final Instant TUESDAY = MONDAY.plus(Duration.ofDays(1));

    private ScriptedServer server = serve(0, log(MONDAY, 2), 1);
    private final Proglog client =
            Proglog.connect("proglog:///" + server.address(), InsecureChannelCredentials.create());

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static CommitLog log(Instant time, int records) {
        CommitLog log = new InMemoryLog(InstantSource.fixed(time));
        IntStream.range(0, records).forEach(i -> log.append(Bytes.utf8("record " + i)));
        return log;
    }

    private static ScriptedServer serve(int port, CommitLog log, long logId) {
        ScriptedServer started = ScriptedServer.start(port, log, logId);
        started.say(1, started.leads());
        return started;
    }

    private void restart(CommitLog log, long logId) {
        server.close();
        server = serve(server.port(), log, logId);
    }

    private Consumer consumerAtTheEnd() throws InterruptedException {
        Consumer consumer = client.consumer(1);
        assertThat(consumer.next().offset()).isEqualTo(1);
        return consumer;
    }

    @Test
    void aRestartIsTheSameLog() throws InterruptedException {
        try (Consumer consumer = consumerAtTheEnd()) {
            restart(log(MONDAY, 3), 1);

            assertThat(consumer.next().offset()).isEqualTo(2);
            assertThat(client.log().append(Bytes.utf8("more"))).isEqualTo(3);
        }
    }

    @Test
    void anotherIdFailsEveryCallAndStoresNothing() throws InterruptedException {
        try (Consumer consumer = consumerAtTheEnd()) {
            restart(log(MONDAY, 3), 2);

            assertThatThrownBy(() -> consumer.poll(PATIENCE))
                    .isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(consumer::next).isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(() -> client.log().offsets())
                    .isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(() -> client.consumer("name"))
                    .isInstanceOf(LogReplacedException.class);
            assertThatThrownBy(() -> client.log().append(Bytes.utf8("more")))
                    .isInstanceOf(LogReplacedException.class);
            assertThat(client.producer().send(Bytes.utf8("more")))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withCauseInstanceOf(LogReplacedException.class);
            assertThat(server.log().offsets().next()).isEqualTo(3);
        }
    }

    @Test
    void aServerThatKnowsNoIdTakesNoAppendOfAClientThatDoes() {
        var _ = client.log().offsets();
        restart(log(TUESDAY, 0), 0);
        Background.until(() -> server.listeners() == 1);

        assertThatThrownBy(() ->
                        client.log()
                                .append(
                                        Batch.of(Bytes.utf8("a")),
                                        Deadline.after(Duration.ofMillis(300))))
                .isInstanceOf(CommitLogException.class);
        assertThat(server.log().offsets().isEmpty()).isTrue();
    }

    @Test
    void aConsumerNoticesOtherRecordsUnderTheSameId() throws InterruptedException {
        try (Consumer consumer = consumerAtTheEnd()) {
            restart(log(TUESDAY, 3), 1);

            assertThatThrownBy(consumer::next)
                    .isInstanceOf(LogReplacedException.class)
                    .hasMessageContaining("offset 1, which this consumer has read, has changed");
        }
    }

    @Test
    void aConsumerThatHasReadNothingYetNoticesThemToo() throws InterruptedException {
        ConsumerStreams streams = new ConsumerStreams(new RemoteLog(client.channel()));
        try (LogCursor waiting = streams.open(2)) {
            assertThat(waiting.isReady()).isFalse();
            Background.until(() -> streams.beforeStart().isPresent());
        }
        restart(log(TUESDAY, 3), 1);
        assertThat(client.log().offsets().next()).isEqualTo(3);

        try (LogCursor resumed = streams.open(2)) {
            assertThatThrownBy(resumed::next).isInstanceOf(LogReplacedException.class);
        }
    }

    @Test
    @Tag("seconds")
    void aConsumerNoticesThatTheLogHasBecomeShorter() throws InterruptedException {
        try (Consumer consumer = consumerAtTheEnd()) {
            restart(log(MONDAY, 1), 1);

            assertThatThrownBy(consumer::next)
                    .isInstanceOf(LogReplacedException.class)
                    .hasMessageContaining("offset 1, which this consumer has read, is gone");
        }
    }
}
