package proglog.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import proglog.Background;

/// Which requests get memory, and which are refused.
final class RequestMemoryTest {

    private static final int MIB = 1024 * 1024;

    private final RequestMemory memory = new RequestMemory(16 * MIB); // 12 MiB for large ones

    @Test
    void refusesARequestWithoutRoom() {
        RequestMemory.Reservation first = memory.reservation();
        RequestMemory.Reservation second = memory.reservation();

        assertThat(first.reserve(8 * MIB)).isTrue();
        assertThat(second.reserve(8 * MIB)).isFalse();
        assertThat(memory.refused()).isEqualTo(1);
        assertThat(memory.limit()).isEqualTo(16 * MIB);

        first.close();
        assertThat(second.reserve(8 * MIB)).isTrue();
    }

    @Test
    void acceptsASingleRequestOfAnySize() {
        RequestMemory.Reservation reservation = memory.reservation();

        assertThat(reservation.reserve(20 * MIB)).isTrue();
        assertThat(reservation.reserve(20 * MIB)).isTrue();
        assertThat(memory.reservation().reserve(MIB)).isFalse();
    }

    @Test
    void keepsAQuarterForSmallRequests() {
        assertThat(memory.reservation().reserve(100 * MIB)).isTrue();

        List<RequestMemory.Reservation> small = new ArrayList<>();
        while (small.isEmpty() || small.getLast().reserve(64 * 1024)) {
            small.add(memory.reservation());
        }

        assertThat(small).hasSize(1 + 4 * MIB / (64 * 1024));
    }

    @Test
    void countsARequestThatArrivesInPieces() {
        RequestMemory.Reservation reservation = memory.reservation();
        assertThat(memory.reservation().reserve(8 * MIB)).isTrue();

        int pieces = 0;
        while (reservation.reserve(8 * 1024)) {
            pieces++;
        }

        assertThat(pieces).isEqualTo(4 * MIB / (8 * 1024));
    }

    @Test
    void releasesAllMemory() {
        for (int size : new int[] {2, 100 * 1024, RequestMemory.LARGE, 8 * MIB}) {
            RequestMemory.Reservation reservation = memory.reservation();
            assertThat(reservation.reserve(size)).isTrue();
            assertThat(reservation.reserve(size / 2)).isTrue();
            reservation.release(size);
            assertThat(memory.reserved()).isEqualTo(size / 2);
            reservation.close();
            reservation.close();

            assertThat(memory.reserved()).isZero();
        }
        assertThat(memory.reservation().reserve(20 * MIB)).isTrue();
    }

    @Test
    void cutsOffNoRequestWhoseConnectionMovesEnough() {
        RequestMemory memory = new RequestMemory(800);
        List<String> cutOff = new ArrayList<>();
        AtomicLong traffic = new AtomicLong();
        RequestMemory.Reservation busy = memory.reservation();
        busy.shareConnection(() -> traffic.addAndGet(1L << 30));
        assertThat(busy.reserve(100)).isTrue();
        busy.awaitClient(0, _ -> cutOff.add("busy"));
        RequestMemory.Reservation stalled = memory.reservation();
        assertThat(stalled.reserve(100)).isTrue();
        stalled.awaitClient(0, _ -> cutOff.add("stalled"));

        Background.until(() -> memory.reservation().reserve(100));

        assertThat(memory.reservation().reserve(100)).isFalse();
        assertThat(cutOff).containsExactly("stalled");
    }
}
