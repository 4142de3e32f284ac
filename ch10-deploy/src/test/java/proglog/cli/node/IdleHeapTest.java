package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class IdleHeapTest {

    private static final long MIB = 1 << 20;

    private long committed = 800 * MIB;
    private long allocated;
    private int attempts;
    private final IdleHeap heap =
            new IdleHeap(() -> new IdleHeap.Size(committed, 200 * MIB), () -> attempts++);

    private void run(int seconds, int mebibytesPerSecond) {
        for (int look = 0; look < seconds / IdleHeap.PERIOD.toSeconds(); look++) {
            allocated += IdleHeap.PERIOD.toSeconds() * mebibytesPerSecond * MIB;
            heap.look(allocated);
        }
    }

    @Test
    void keepsTheHeapOfABusyNodeThroughShortPauses() {
        for (int burst = 0; burst < 10; burst++) {
            run(5, 50);
            run(20, 1);
        }
        assertThat(attempts).isZero();

        run(5, 1);
        assertThat(attempts).isOne();
    }

    @Test
    void triesAgainOnlyWhenTheHeapHasGrown() {
        run(3600, 1);
        assertThat(attempts).isOne();

        committed += 100 * MIB;
        run(3600, 1);
        assertThat(attempts).isEqualTo(2);
    }
}
