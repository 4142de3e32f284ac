package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.http.BodyStream;
import proglog.http.Request;

/// Viewers get the newest state; without viewers there is no polling.
final class StateBroadcasterTest {

    private final StateBroadcaster broadcaster = new StateBroadcaster(2);

    @Test
    void limitsTheNumberOfViewers() {
        assertThat(broadcaster.addViewer()).isTrue();
        assertThat(broadcaster.addViewer()).isTrue();
        assertThat(broadcaster.addViewer()).isFalse();

        broadcaster.removeViewer();

        assertThat(broadcaster.addViewer()).isTrue();
        assertThat(broadcaster.addViewer()).isFalse();
    }

    @Test
    void keepsOnlyTheNewestState() throws InterruptedException {
        broadcaster.publish(Bytes.utf8("one"));
        broadcaster.publish(Bytes.utf8("two"));

        assertThat(broadcaster.number()).isEqualTo(2);
        assertThat(broadcaster.awaitNewer(0))
                .isEqualTo(new StateBroadcaster.Update(2, Bytes.utf8("two")));
    }

    @Test
    void viewersWaitForANewerState() throws InterruptedException {
        broadcaster.publish(Bytes.utf8("one"));
        try (var waiting = Background.start(() -> broadcaster.awaitNewer(1))) {
            waiting.awaitBlocked();

            broadcaster.publish(Bytes.utf8("two"));

            assertThat(waiting.result())
                    .isEqualTo(new StateBroadcaster.Update(2, Bytes.utf8("two")));
        }
    }

    @Test
    void needsNoPollWithoutAViewer() throws InterruptedException {
        try (var making = wanted(1)) {
            making.awaitBlocked();

            assertThat(broadcaster.addViewer()).isTrue();

            assertThat(making.result()).isTrue();
        }
    }

    @Test
    void needsAPollAfterAWakeUpOrATimeout() throws InterruptedException {
        assertThat(broadcaster.addViewer()).isTrue();
        assertThat(wanted(TimeUnit.DAYS.toMillis(1)).result())
                .as("a new browser is served")
                .isTrue();
        assertThat(wanted(1).result()).as("the time is over").isTrue();
        try (var making = wanted(TimeUnit.DAYS.toMillis(1))) {
            making.awaitBlocked();

            broadcaster.wakeUp();

            assertThat(making.result()).isTrue();
        }
    }

    @Test
    void wakesAllViewersWhenClosed() throws InterruptedException {
        try (var waiting = Background.start(() -> broadcaster.awaitNewer(0))) {
            waiting.awaitBlocked();

            broadcaster.close();

            assertThat(waiting.failure())
                    .isInstanceOf(InterruptedException.class)
                    .hasMessage("the console is closed");
        }
        assertThat(broadcaster.addViewer()).isFalse();
    }

    @Test
    void noCallKeepsOtherThreadsOut() throws InterruptedException {
        assertThat(broadcaster.addViewer()).isTrue();
        broadcaster.wakeUp();
        broadcaster.awaitPollDue(0);
        broadcaster.publish(Bytes.EMPTY);
        assertThat(broadcaster.awaitNewer(0).number()).isEqualTo(broadcaster.number());
        broadcaster.removeViewer();
        broadcaster.close();

        try (var other = Background.start(broadcaster::number)) {
            assertThat(other.result()).isOne();
        }
    }

    @Test
    void aStreamThatEndsMakesRoomForAnotherViewer() {
        BodyStream events =
                new EventStream(broadcaster)
                                .handle(
                                        new Request(
                                                "GET", "/console/events", Map.of(), Bytes.EMPTY))
                                .stream()
                                .orElseThrow();
        BodyStream.Sink gone =
                _ -> {
                    throw new IOException("the browser has gone");
                };

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> events.writeTo(gone)).hasMessage("the browser has gone");
        }
    }

    private Background<Boolean> wanted(long millis) {
        return Background.start(() -> {
            broadcaster.awaitPollDue(millis);
            return true;
        });
    }
}
