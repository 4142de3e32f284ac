package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.topics.v1.PartitionEntry;

final class PartitionNamesTest {

    @ParameterizedTest
    @CsvSource({"orders, 0", "orders:1, 1", "orders:9999, 9999"})
    void namesAPartitionAfterItsTopic(String name, int partition) {
        PartitionNames.require(name);

        assertThat(PartitionNames.of("orders", partition)).isEqualTo(name);
        assertThat(PartitionNames.index(name)).isEqualTo(partition);
        assertThat(PartitionNames.object(name)).isEqualTo("logs/orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "a/b", "orders:0", "orders:01", "orders:10000"})
    void rejectsOtherNames(String name) {
        assertThatThrownBy(() -> PartitionNames.require(name))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders:0", "orders:01", "orders:first"})
    void saysWhatThePartitionsAreCalled(String name) {
        assertThatThrownBy(() -> PartitionNames.require(name))
                .hasMessageContainingAll("partition 0 is called just 'orders'", "'orders:1'");
    }

    @Test
    void findsThePartitionsOfATopicUpToTheFirstGap() {
        PartitionEntry partition = PartitionEntry.getDefaultInstance();

        assertThat(
                        PartitionNames.partitions(
                                "a",
                                Map.of(
                                        "a", partition, "a:1", partition, "a:3", partition, "b",
                                        partition)))
                .hasSize(2);
    }
}
