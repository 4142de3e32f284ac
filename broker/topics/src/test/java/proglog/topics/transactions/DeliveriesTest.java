package proglog.topics.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import proglog.LogUnavailableException;
import proglog.topics.v1.TransactionState;

final class DeliveriesTest {

    @Test
    void manyUnavailablePartitionsDoNotKeepTheMarkerFromTheLastOne() {
        Set<Long> delivered = ConcurrentHashMap.newKeySet();
        var deliveries =
                new Deliveries((request, _) -> {
                    if (request.getPartitionId() != 100 && delivered.isEmpty()) {
                        throw new LogUnavailableException("it has no leader");
                    }
                    delivered.add(request.getPartitionId());
                });
        TransactionState.Builder state = TransactionState.newBuilder();
        for (long id = 1; id <= 100; id++) {
            state.putPartitions(id, "orders:" + id);
        }

        deliveries.of(state.build()).join();

        assertThat(delivered).hasSize(100);
    }
}
