package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import proglog.Background;
import proglog.Bytes;
import proglog.LogUnavailableException;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.grpc.cli.LogConnection.Appended;

final class PendingOffsetsTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final OffsetPrinter printer =
            CommandLine.populateCommand(new ProduceOptions(), "--output=offsets").printer(out);
    private final ProgressBar hidden =
            new ProgressBar(new PrintWriter(PrintWriter.nullWriter()), false, 0);
    private final PendingOffsets pending = new PendingOffsets();

    @Test
    void printsInTheOrderSent() throws IOException, InterruptedException {
        CompletableFuture<OffsetRange> late = new CompletableFuture<>();
        pending.add(Appended.by(late), 1);
        pending.add(Appended.by(CompletableFuture.completedFuture(new OffsetRange(8, 9))), 1);
        pending.end();
        late.complete(new OffsetRange(6, 8));

        pending.printTo(printer, hidden);

        assertThat(printed()).isEqualTo("6\n7\n8\n");
    }

    @Test
    void printsCompletedOffsetsAfterAFailure() throws InterruptedException {
        pending.add(CompletableFuture.failedFuture(new LogUnavailableException("no leader")), 1);
        pending.add(Appended.by(CompletableFuture.completedFuture(new OffsetRange(8, 9))), 1);

        assertThatThrownBy(() -> pending.printTo(printer, hidden)).hasMessage("no leader");
        assertThat(printed()).isEqualTo("8\n");
        assertThat(
                        pending.add(
                                Appended.by(
                                        CompletableFuture.completedFuture(new OffsetRange(9, 10))),
                                1))
                .isFalse();
    }

    @Test
    void reportsAnUnknownOutcomeFirst() throws InterruptedException {
        pending.add(CompletableFuture.failedFuture(new LogUnavailableException("no leader")), 1);
        pending.add(CompletableFuture.failedFuture(new OutcomeUnknownException("perhaps")), 1);

        assertThatThrownBy(() -> pending.printTo(printer, hidden)).hasMessage("perhaps");
    }

    @Test
    void waitsForWhatWasBeingSentWhenASendFailed() throws InterruptedException {
        pending.add(CompletableFuture.failedFuture(new LogUnavailableException("no leader")), 1);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        LogConnection.Sender slow =
                _ -> {
                    begun.complete(true);
                    Background.until(pending::hasFailed);
                    return List.of(CompletableFuture.completedFuture(new OffsetRange(8, 9)));
                };

        try (var sending = Background.start(() -> pending.send(List.of(Bytes.EMPTY), slow))) {
            begun.join();
            assertThatThrownBy(() -> pending.printTo(printer, hidden)).hasMessage("no leader");
            assertThat(sending.result()).isFalse();
        }

        assertThat(printed()).isEqualTo("8\n");
        assertThat(pending.storedLater()).isEqualTo(1);
        assertThat(pending.send(List.of(Bytes.EMPTY), _ -> fail("nothing more is sent"))).isFalse();
    }

    @Test
    void reportsAReadFailure() throws InterruptedException {
        pending.fail(new IOException("a bad disk"));

        assertThatThrownBy(() -> pending.printTo(printer, hidden))
                .isInstanceOf(IOException.class)
                .hasMessage("a bad disk");
    }

    private String printed() {
        return out.toString(StandardCharsets.US_ASCII);
    }
}
