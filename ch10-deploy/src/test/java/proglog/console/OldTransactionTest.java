package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.logs.v1.LogInfo;

final class OldTransactionTest {

    private static LogInfo held(String name, String id, long since) {
        return LogInfo.newBuilder()
                .setName(name)
                .setTransactionalId(id)
                .setTransactionBeginMillis(since)
                .setLastStableOffset(0)
                .build();
    }

    @Test
    void isListedOnceWithThePartitionsOfAllTopicsAfterFiveMinutes() {
        var orders =
                List.of(
                        held("orders", "app", 2),
                        held("orders:1", "young", 3),
                        held("orders:2", "", 1));
        var bills =
                List.of(LogInfo.newBuilder().setName("bills").build(), held("bills:1", "app", 2));

        assertThat(OldTransaction.in(List.of(orders, bills), 300_003))
                .containsExactly(
                        new OldTransaction("", 1, List.of("orders:2")),
                        new OldTransaction("app", 2, List.of("orders", "bills:1")));
    }
}
