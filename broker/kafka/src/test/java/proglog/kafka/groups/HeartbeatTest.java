package proglog.kafka.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.kafka.groups.Heartbeats.join;
import static proglog.kafka.groups.Heartbeats.plain;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.KafkaErrors;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.v1.GroupEntry;

/// What is wrong in any state of a group.
final class HeartbeatTest {

    private static Errors error(ConsumerGroupHeartbeatRequestData request) {
        return KafkaErrors.ofGroup(() -> Heartbeat.validate(request)).error();
    }

    @Test
    void acceptsWhatClientsSend() {
        assertThat(
                        List.of(
                                join("a".repeat(255)).setServerAssignor("range"),
                                join("ann")
                                        .setSubscribedTopicNames(null)
                                        .setSubscribedTopicRegex(".*"),
                                plain("ann", 3),
                                plain("ann", Heartbeat.RESTARTS).setInstanceId("host")))
                .map(HeartbeatTest::error)
                .containsOnly(Errors.NONE);
    }

    @Test
    void rejectsARequestWithOneFault() {
        assertThat(
                        List.of(
                                join(""),
                                join("ann").setGroupId(" "),
                                join("ann").setGroupId("g".repeat(256)),
                                join("ann").setInstanceId(""),
                                join("ann").setRackId(""),
                                join("ann").setRebalanceTimeoutMs(-1),
                                join("ann").setTopicPartitions(null),
                                join("ann").setSubscribedTopicNames(null),
                                plain("ann", -3),
                                plain("ann", Heartbeat.RESTARTS)))
                .map(HeartbeatTest::error)
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(error(join("ann").setServerAssignor("sticky")))
                .isEqualTo(Errors.UNSUPPORTED_ASSIGNOR);
    }

    @Test
    void theBrokersSettingsGiveTheIntervalItsDefaultAndItsBounds() {
        var broker =
                BrokerSettings.of(
                        Map.of(
                                "group.consumer.heartbeat.interval.ms", "100",
                                "group.consumer.min.heartbeat.interval.ms", "50"));

        assertThat(GroupSetting.HEARTBEAT_INTERVAL.checked("50", broker)).isEqualTo("50");
        assertThat(List.of(false, true))
                .map(waits ->
                        GroupSetting.heartbeatMillis(
                                GroupEntry.getDefaultInstance(), broker, waits))
                .containsOnly(100);
    }

    @Test
    void theIntervalHasKafkasBounds() {
        GroupSetting interval = GroupSetting.named("consumer.heartbeat.interval.ms");

        assertThat(List.of(" 5000", "15000"))
                .map(value -> interval.checked(value, BrokerSettings.NONE))
                .containsExactly("5000", "15000");
        for (String invalid : List.of("4999", "15001", "5s")) {
            assertThatThrownBy(() -> interval.checked(invalid, BrokerSettings.NONE))
                    .isInstanceOf(InvalidConfigurationException.class);
        }
        assertThatThrownBy(() -> GroupSetting.named("heartbeat.interval.ms"))
                .hasMessageStartingWith("Unknown group config");
    }

    @Test
    void membersOfOtherKindsOfGroupsAreRejected() {
        assertThat(
                        List.of(
                                AbsentGroups.shareHeartbeat().errorCode(),
                                AbsentGroups.streamsHeartbeat().errorCode()))
                .map(Errors::forCode)
                .containsOnly(Errors.UNSUPPORTED_VERSION);
    }
}
