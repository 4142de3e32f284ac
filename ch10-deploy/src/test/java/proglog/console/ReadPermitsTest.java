package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import proglog.Background;
import proglog.Bytes;
import proglog.LogUnavailableException;

final class ReadPermitsTest {

    @Test
    void aStalledDownloadIsEndedForARequestThatWaits() throws Exception {
        ReadPermits permits = new ReadPermits();
        CountDownLatch sending = new CountDownLatch(3);
        CountDownLatch reads = new CountDownLatch(1);
        List<Background<Boolean>> downloads = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            downloads.add(
                    Background.start(() -> {
                        try (var _ = permits.acquire()) {
                            permits.send(
                                    Bytes.utf8("piece"),
                                    _ -> {
                                        sending.countDown();
                                        reads.await();
                                    });
                            return true;
                        } catch (InterruptedException _) {
                            return false;
                        }
                    }));
        }
        sending.await();

        permits.acquire().close();

        reads.countDown();
        List<Boolean> areComplete = new ArrayList<>();
        for (Background<Boolean> download : downloads) {
            areComplete.add(download.result());
        }
        assertThat(areComplete).contains(false);
    }

    @Test
    void anInterruptedRequestGetsNoPermitAndKeepsItsInterrupt() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(new ReadPermits()::acquire).isInstanceOf(LogUnavailableException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
