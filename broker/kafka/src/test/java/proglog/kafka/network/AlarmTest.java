package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import proglog.Deadline;

final class AlarmTest {

    private final Thread waiter = Thread.currentThread();
    private final AtomicInteger rings = new AtomicInteger();
    private final Alarm alarm =
            new Alarm(() -> {
                rings.incrementAndGet();
                LockSupport.unpark(waiter);
            });

    @Test
    void waitsThatEndEarlyShareATimerWhichEndsTheLastOneInTime() {
        Deadline last = Deadline.never();
        for (int i = 0; i < 1_000; i++) {
            last = Deadline.after(Duration.ofMillis(200));
            LockSupport.unpark(waiter);
            alarm.park(last);
        }
        while (!last.hasPassed()) {
            alarm.park(last);
        }

        assertThat(rings.get()).isLessThan(500);
    }
}
