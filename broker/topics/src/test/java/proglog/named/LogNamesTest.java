package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.named.v1.LogState;

final class LogNamesTest {

    @ParameterizedTest
    @CsvSource({"orders, 0", "orders:1, 1", "orders:9999, 9999"})
    void namesAPartitionAfterItsTopic(String log, int partition) {
        LogNames.require(log);

        assertThat(LogNames.of("orders", partition)).isEqualTo(log);
        assertThat(LogNames.partition(log)).isEqualTo(partition);
        assertThat(LogNames.object(log)).isEqualTo("logs/orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "a/b", "orders:0", "orders:01", "orders:10000"})
    void rejectsOtherNames(String name) {
        assertThatThrownBy(() -> LogNames.require(name))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void findsThePartitionsOfATopicUpToTheFirstGap() {
        LogState log = LogState.getDefaultInstance();

        assertThat(LogNames.partitions("a", Map.of("a", log, "a:1", log, "a:3", log, "b", log)))
                .hasSize(2);
    }
}
