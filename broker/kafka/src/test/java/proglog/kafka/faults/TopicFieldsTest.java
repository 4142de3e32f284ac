package proglog.kafka.faults;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import proglog.kafka.protocol.ServedVersions;

final class TopicFieldsTest {

    @Test
    void knowsWhichOfTheServedRequestsNameTopics() {
        assertThat(
                        ServedVersions.WITHOUT_SASL.response().apiKeys().stream()
                                .map(one -> ApiKeys.forId(one.apiKey())))
                .filteredOn(TopicFields::exist)
                .map(api -> api.name)
                .containsExactlyInAnyOrder(
                        "Produce",
                        "Fetch",
                        "ListOffsets",
                        "Metadata",
                        "OffsetCommit",
                        "OffsetFetch",
                        "CreateTopics",
                        "DeleteTopics",
                        "DeleteRecords",
                        "OffsetForLeaderEpoch",
                        "AddPartitionsToTxn",
                        "WriteTxnMarkers",
                        "TxnOffsetCommit",
                        "AlterReplicaLogDirs",
                        "DescribeLogDirs",
                        "CreatePartitions",
                        "ElectLeaders",
                        "AlterPartitionReassignments",
                        "ListPartitionReassignments",
                        "OffsetDelete",
                        "DescribeQuorum",
                        "DescribeProducers",
                        "ConsumerGroupHeartbeat",
                        "DescribeTopicPartitions",
                        "ShareGroupHeartbeat");
    }
}
