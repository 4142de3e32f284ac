package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import proglog.Background;

final class WaitNoticeTest {

    private final StringWriter said = new StringWriter();

    @Test
    void saysWhatACommandWaitsForAndHowFarThatIs() {
        List<String> lines =
                notices(() -> {
                    WaitNotice.explainBy(_ -> "1 of 3");
                    WaitNotice.waitFor("the leaders");
                    awaitNotice("1 of 3");
                    WaitNotice.explainBy(_ -> "2 of 3");
                    awaitNotice("2 of 3");
                });

        assertThat(lines)
                .allMatch(line ->
                        line.matches("proglog: waiting for the leaders \\(\\d+ s\\): [12] of 3"));
    }

    @Test
    void saysNothingAboutAWaitThatHasEnded() {
        AtomicBoolean isAsked = new AtomicBoolean();
        CompletableFuture<String> reason = new CompletableFuture<>();

        List<String> lines =
                notices(() -> {
                    WaitNotice.explainBy(_ -> {
                        isAsked.set(true);
                        return reason.join();
                    });
                    WaitNotice.waitFor("the first");
                    Background.until(isAsked::get);
                    WaitNotice.end();
                    reason.complete("");
                    WaitNotice.waitFor("the second");
                    awaitNotice("the second");
                });

        assertThat(lines).noneMatch(line -> line.contains("the first"));
    }

    private void awaitNotice(String text) {
        Background.until(() -> said.toString().contains(text));
    }

    private List<String> notices(Runnable command) {
        int exitCode =
                WaitNotice.during(
                        new PrintWriter(said),
                        Duration.ofMillis(10),
                        () -> {
                            command.run();
                            return 7;
                        });
        assertThat(exitCode).isEqualTo(7);
        return said.toString().replace("\r\u001b[K", "").lines().toList();
    }
}
