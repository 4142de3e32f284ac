package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.TransactionState;
import proglog.topics.v1.TransactionState.Phase;

final class TransactionStoreTest {

    private final TransactionStore store = new TransactionStore(_ -> {});

    private void apply(Phase phase, long beganMillis) {
        TransactionState last = store.find("app");
        TransactionState next =
                last.toBuilder()
                        .setRevision(last.getRevision() + 1)
                        .setPhase(phase)
                        .setBeganMillis(beganMillis)
                        .build();
        store.apply(ByteBuffer.wrap(next.toByteArray()));
    }

    @Test
    void aTransactionBeginsWhenTheReplicaLearnsOfItWhateverTheSystemClockSays() throws IOException {
        apply(Phase.PHASE_ONGOING, Long.MAX_VALUE);
        long first = store.beganNanos("app");
        apply(Phase.PHASE_ONGOING, Long.MAX_VALUE);
        assertThat(store.beganNanos("app")).isEqualTo(first);

        apply(Phase.PHASE_PREPARE_COMMIT, Long.MAX_VALUE);
        long between = System.nanoTime();
        apply(Phase.PHASE_ONGOING, 0);
        assertThat(store.beganNanos("app") - between).isNotNegative();

        long restored = System.nanoTime();
        store.restore(store.snapshot());
        assertThat(store.beganNanos("app") - restored).isNotNegative();
    }
}
