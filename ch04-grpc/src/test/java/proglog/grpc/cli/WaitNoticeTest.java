package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import proglog.Background;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetRange;

final class WaitNoticeTest {

    private static final Duration DELAY = Duration.ofMillis(10);

    private final StringWriter said = new StringWriter();
    private final SettableChannel channel = new SettableChannel();

    @Test
    void saysWhatACommandWaitsForAndHowFarThatIs() {
        AtomicInteger ready = new AtomicInteger();

        List<String> lines =
                notices(() -> {
                    WaitNotice.explainBy(_ -> Math.min(2, ready.incrementAndGet()) + " of 3");
                    WaitNotice.waitFor("the leaders");
                    awaitNotice("2 of 3");
                });

        assertThat(lines.getFirst()).endsWith("1 of 3");
        assertThat(lines)
                .allMatch(line ->
                        line.matches("proglog: waiting for the leaders \\(\\d+ s\\): [12] of 3"));
    }

    @Test
    void repeatsAnUnchangedNoticeRarelyWithTheTimeSoFar() {
        long start = System.nanoTime();

        List<String> lines =
                notices(() -> {
                    WaitNotice.waitFor("it");
                    Background.until(() -> said.toString().split("waiting", -1).length > 2);
                });

        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        assertThat(taken).isGreaterThan(DELAY.multipliedBy(12));
        assertThat(Long.parseLong(lines.getLast().replaceAll("\\D", "")))
                .isLessThanOrEqualTo(taken.toSeconds() + 1);
    }

    @Test
    void stopsWatchingWhenTheCommandEnds() {
        CompletableFuture<Thread> watch = new CompletableFuture<>();

        notices(() -> {
            WaitNotice.explainBy(_ -> watch.complete(Thread.currentThread()) ? "first" : "later");
            WaitNotice.waitFor("it");
            awaitNotice("first");
        });

        Background.until(() -> !watch.join().isAlive());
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
                    WaitNotice.waitFor("a:1", channel);
                    WaitNotice.waitFor("the first");
                    Background.until(isAsked::get);
                    WaitNotice.end();
                    reason.complete("");
                    channel.awaitChecks(3);
                    WaitNotice.waitFor("the second");
                    awaitNotice("the second");
                });

        assertThat(lines).noneMatch(line -> line.contains("the first"));
    }

    @Test
    void givesAConnectionThreeDelaysBeforeItSaysAnything() {
        Duration delay = Duration.ofMillis(100);
        channel.state = ConnectivityState.CONNECTING;
        long start = System.nanoTime();

        WaitNotice.during(
                new PrintWriter(said),
                delay,
                () -> {
                    WaitNotice.waitFor("a:1", channel);
                    awaitNotice("still connecting");
                    return 0;
                });

        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isGreaterThanOrEqualTo(delay.multipliedBy(3));
    }

    @Test
    void tellsASlowConnectionFromOneThatHasFailed() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            ManagedChannel slow =
                    Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
            try {
                notices(() -> {
                    slow.getState(true);
                    WaitNotice.waitFor(address, slow);
                    awaitNotice("still connecting");
                    assertThat(said.toString()).doesNotContain("no connection");
                    silent.close();
                    awaitNotice("there is no connection to " + address);
                });
            } finally {
                slow.shutdownNow();
            }
        }
    }

    @Test
    void tellsAConsumerThatFollowsOnlyOfALostConnection() {
        ConsumeOptions options = CommandLine.populateCommand(new ConsumeOptions(), "--follow");

        notices(() -> {
            WaitNotice.waitFor("a:1", channel);
            options.output(OutputStream.nullOutputStream()).awaitRecords();
            channel.awaitChecks(50);
            assertThat(said.toString()).doesNotContain("new records");
            channel.state = ConnectivityState.TRANSIENT_FAILURE;
            awaitNotice("there is no connection to a:1");
        });

        assertThat(said.toString()).contains("waiting for new records");
    }

    @Test
    void saysWhetherAConsumerWaitsForARecordOrForItsPosition() {
        InMemoryLog log = new InMemoryLog();
        log.append(Bytes.EMPTY);
        Runnable save =
                () -> {
                    awaitNewNotice("the position to be saved");
                    log.append(Bytes.EMPTY);
                };
        UnaryOperator<LogRecord> receive =
                record -> {
                    awaitNewNotice("the next record");
                    return record;
                };

        try (LogCursor cursor = log.follow(0).map(receive)) {
            OutputStream out = OutputStream.nullOutputStream();
            notices(() -> new ConsumeOptions().print(cursor, 0, new OffsetRange(0, 2), out, save));
        }

        assertThat(log.offsets().next()).isEqualTo(4);
    }

    @Test
    void saysWhetherAProducerWaitsToSendOrForAnAcknowledgement() throws InterruptedException {
        PendingOffsets pending = new PendingOffsets();
        CompletableFuture<OffsetRange> offsets = new CompletableFuture<>();
        LogConnection.Sender slow =
                _ -> {
                    awaitNotice("the server to accept records");
                    return List.of(offsets);
                };
        var printer = new OffsetPrinter(OffsetPrinter.Format.none, OutputStream.nullOutputStream());
        var hidden = new ProgressBar(new PrintWriter(said), false, 0);

        try (var sending =
                Background.start(() -> {
                    pending.send(List.of(Bytes.EMPTY), slow);
                    pending.end();
                    awaitNotice("an acknowledgement");
                    return offsets.complete(new OffsetRange(0, 1));
                })) {
            notices(() -> pending.printTo(printer, hidden));
            assertThat(sending.result()).isTrue();
        }
    }

    private void awaitNotice(String text) {
        Background.until(() -> said.toString().contains(text));
    }

    // A notice that came just before is repeated.
    private void awaitNewNotice(String text) {
        int old = said.toString().length();
        Background.until(() -> said.toString().indexOf(text, old) >= 0);
    }

    private List<String> notices(ThrowingCallable command) {
        int exitCode =
                WaitNotice.during(
                        new PrintWriter(new BufferedWriter(said)),
                        DELAY,
                        () -> {
                            assertThatNoException().isThrownBy(command);
                            return 7;
                        });
        assertThat(exitCode).isEqualTo(7);
        return said.toString().replace("\r\u001b[K", "").lines().toList();
    }
}
