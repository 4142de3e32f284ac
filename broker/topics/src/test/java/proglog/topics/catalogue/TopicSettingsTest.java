package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.grpc.RejectedException;
import proglog.logs.v1.Retention;
import proglog.topics.v1.PartitionEntry;

final class TopicSettingsTest {

    private static final PartitionEntry USUAL =
            PartitionEntry.newBuilder().setRetainMillis(5000).build();

    private static TopicSettings with(Map<String, String> settings) {
        return new TopicSettings(USUAL).changed(chosen -> chosen.putAll(settings), USUAL);
    }

    @Test
    void acceptsEveryValueThatItDescribes() {
        assertThat(with(Map.of()).describe(USUAL, 1 << 20))
                .allSatisfy(one -> {
                    var settings = Map.of(one.name(), one.value());
                    assertThat(one.isChosen()).isFalse();
                    assertThat(with(settings).chosen(USUAL)).isEqualTo(settings);
                    assertThat(with(settings).format()).isZero();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, '', ''",
        "retention.bytes, -5, -1",
        "cleanup.policy, ' Delete , compact', 'delete,compact'",
        "segment.ms, ' +01 ', 1",
        "retention.ms, 0, 0",
        "max.message.bytes, 16777216, 16777216",
        "min.insync.replicas, 3, 3",
        "compression.zstd.level, 6, 6",
        "message.timestamp.before.max.ms, 5, 5",
        "leader.replication.throttled.replicas, '0:1, 1:2', '0:1, 1:2'",
        "message.format.version, 3.0-IV1, 3.0-IV1",
        "min.cleanable.dirty.ratio, 1, 1.0"
    })
    void storesAValueInItsPlainForm(String name, String value, String stored) {
        assertThat(with(Map.of(name, value)).chosen(USUAL)).isEqualTo(Map.of(name, stored));
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, 'compact,'",
        "segment.ms, 0",
        "retention.ms, 7d",
        "retention.ms, -2",
        "min.cleanable.dirty.ratio, NaN",
        "min.cleanable.dirty.ratio, 1.1",
        "min.insync.replicas, 0",
        "compression.gzip.level, 0",
        "leader.replication.throttled.replicas, all",
        "unclean.leader.election.enable, true",
        "max.message.bytes, 16777217",
        "message.timestamp.after.max.ms, -1",
        "remote.storage.enable, true",
        "colour, red"
    })
    void rejectsWhatItCannotHonour(String name, String value) {
        assertThatThrownBy(() -> with(Map.of(name, value)))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining(name);
    }

    @Test
    void rejectsContradictions() {
        assertThatThrownBy(() ->
                        with(Map.of("min.compaction.lag.ms", "2", "max.compaction.lag.ms", "1")))
                .hasMessageContaining("must not exceed");
        assertThatThrownBy(() ->
                        TopicSettings.merge(
                                Retention.newBuilder().setBytes(0).build(),
                                Map.of("retention.bytes", "7")))
                .hasMessageContaining("contradicts");
    }

    @Test
    void followsARetentionThatAnEarlierVersionHasChanged() {
        PartitionEntry partition = with(Map.of("retention.ms", "7")).partition();
        var changed =
                new TopicSettings(
                        partition.toBuilder().setRetainMillis(0).setRetainBytes(9).build());

        assertThat(partition.getRetainMillis()).isEqualTo(7);
        assertThat(changed.chosen(USUAL))
                .isEqualTo(Map.of("retention.ms", "-1", "retention.bytes", "9"));
        assertThat(changed.changed(Map::clear, USUAL).partition()).isEqualTo(USUAL);
    }

    @Test
    void aRecoveredPartitionKeepsThem() {
        PartitionEntry partition = with(Map.of("cleanup.policy", "compact")).partition();

        assertThat(new TopicSettings(Catalogue.seeded(partition, "a")).compacts()).isTrue();
    }
}
