package proglog.bench.compare.others;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A load without any time sends exactly one append.
final class AppendWindowTest {

    private final AtomicInteger sent = new AtomicInteger();
    private final AppendWindow.Append<String> failsTwice =
            () ->
                    sent.incrementAndGet() <= 2
                            ? failedFuture(new CancellationException("no response"))
                            : completedFuture("acknowledged");

    @Test
    void sendsAnAppendAgainUntilItIsAcknowledged() throws IOException, InterruptedException {
        AppendWindow window = new AppendWindow(4, 1, Duration.ofMinutes(1));

        assertThat(window.rate(() -> failsTwice, Duration.ZERO)).isPositive();
        assertThat(sent).hasValue(3);
    }

    @Test
    void hasNoRateIfAnAppendFailsAfterItsTimeout() {
        AppendWindow window = new AppendWindow(4, 1, Duration.ZERO);

        assertThatThrownBy(() -> window.rate(() -> failsTwice, Duration.ZERO))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no response");
        assertThat(sent).hasValue(1);
    }
}
