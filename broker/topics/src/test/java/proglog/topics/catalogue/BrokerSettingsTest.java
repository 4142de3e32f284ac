package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.topics.v1.PartitionEntry;

final class BrokerSettingsTest {

    private static final String POLICY = "cleanup.policy";
    private static final PartitionEntry PLAIN = usual(Map.of());
    private static final PartitionEntry COMPACTING = usual(Map.of("log.cleanup.policy", "compact"));

    private static PartitionEntry usual(Map<String, String> settings) {
        return BrokerSettings.of(settings).usual(PartitionEntry.getDefaultInstance());
    }

    private static TopicSettings created(Map<String, String> chosen, PartitionEntry usual) {
        TopicSettings model = new TopicSettings(usual).changed(all -> all.putAll(chosen), usual);
        return new TopicSettings(model.copyTo(PartitionEntry.newBuilder()).build());
    }

    @Test
    void aDefaultTakesEffectAndDoesNotCountAsChosen() {
        assertThat(created(Map.of(), COMPACTING).compacts()).isTrue();
        assertThat(created(Map.of(), COMPACTING).chosen(COMPACTING)).isEmpty();
        assertThat(created(Map.of(POLICY, "compact"), COMPACTING).chosen(COMPACTING))
                .containsOnlyKeys(POLICY);
    }

    @Test
    void aDeletedSettingReturnsToTheDefault() {
        TopicSettings own = created(Map.of(POLICY, "delete"), COMPACTING);

        assertThat(own.compacts()).isFalse();
        assertThat(own.changed(Map::clear, COMPACTING).compacts()).isTrue();
    }

    @Test
    void aTopicKeepsItsSettingsWhenTheDefaultsChange() {
        TopicSettings older = created(Map.of(), PLAIN);
        TopicSettings newer = created(Map.of(), COMPACTING);

        assertThat(older.changed(all -> all.put("segment.ms", "7"), COMPACTING).compacts())
                .isFalse();
        assertThat(newer.changed(all -> all.put("segment.ms", "7"), PLAIN).compacts()).isTrue();
    }

    @Test
    void thePartitionOfTheGroupsTakesNoDefaults() {
        PartitionEntry.Builder groups = PartitionEntry.newBuilder().setName(PartitionNames.GROUPS);

        assertThat(created(Map.of(), COMPACTING).copyTo(groups).getSettingsMap()).isEmpty();
    }

    @Test
    void theFinestUnitOfTheRetentionWins() {
        String hours = "log.retention.hours";

        assertThat(usual(Map.of(hours, "1", "log.retention.minutes", "2")).getRetainMillis())
                .isEqualTo(120_000);
        assertThat(usual(Map.of(hours, "1", "log.retention.ms", "5")).getRetainMillis())
                .isEqualTo(5);
        assertThat(usual(Map.of(hours, "-1")).getRetainMillis()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "num.partitions, 0",
        "log.cleanup.policy, shred",
        "log.roll.hours, 1h",
        "group.min.session.timeout.ms, 1800001",
        "group.consumer.heartbeat.interval.ms, 45000",
        "num.io.threads, 8"
    })
    void namesASettingThatItRejects(String name, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BrokerSettings.of(Map.of(name, value)))
                .withMessageContaining(name);
    }
}
