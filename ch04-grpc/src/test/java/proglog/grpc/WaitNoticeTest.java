package proglog.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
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

    @Test
    void tellsASlowConnectionFromOneThatHasFailed() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            ManagedChannel channel =
                    Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
            try {
                notices(() -> {
                    channel.getState(true);
                    WaitNotice.waitFor(address, channel);
                    awaitNotice("still connecting");
                    assertThat(said.toString()).doesNotContain("no connection");
                    assertThatNoException().isThrownBy(silent::close);
                    awaitNotice("there is no connection to " + address);
                });
            } finally {
                channel.shutdownNow();
            }
        }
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
