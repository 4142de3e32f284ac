package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.Retention;

@Tag("seconds")
final class AbandonedGroupsTest {

    private static final int PARTITIONS = 4;

    @Test
    @Tag("slow") // quick: GroupEvictionTest, GroupRoomTest and CoordinatorTest
    @Timeout(value = 4, unit = TimeUnit.MINUTES) // a group is idle after a minute
    void lockOutNeitherAnOldGroupNorANewOne(@TempDir Path folder) throws Exception {
        try (TestAgents agents = TestAgents.in(folder)) {
            TestKafka kafka = new TestKafka(agents, List.of("a"));
            agents.start("a");
            try (Proglog root = agents.connect("root");
                    RawKafka raw = kafka.raw("a", Optional.of("root"))) {
                NamedLog orders =
                        root.logs().create("orders", Retention.getDefaultInstance(), PARTITIONS);
                orders.append(Message.of("first"));
                assertThat(read(kafka, "billing", 1)).containsExactly("first");

                Deadline deadline = Deadline.after(Duration.ofMinutes(3));
                for (int group = 0; group < 3500; group++) { // more than their share holds
                    Set<Errors> errors = abandon(raw, "anonymous-" + group);
                    while (!errors.contains(Errors.NONE)) {
                        assertThat(errors).containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);
                        assertThat(deadline.pause(Duration.ofMillis(200))).isTrue();
                        errors = abandon(raw, "anonymous-" + group);
                    }
                }
                assertThat(root.logs().groups())
                        .map(GroupInfo::getName)
                        .contains("billing", "anonymous-3499")
                        .doesNotContain("anonymous-0");
                assertThat(abandon(raw, "nightly")).containsExactly(Errors.NONE);

                orders.append(Message.of("second"));
                assertThat(read(kafka, "billing", 1)).containsExactly("second");
                assertThat(read(kafka, "shipping", 2)).containsExactly("first", "second");
            }
        }
    }

    private static List<String> read(TestKafka kafka, String group, int count) throws IOException {
        try (var consumer = kafka.consumer("root", "group.id", group)) {
            consumer.subscribe(List.of("orders"));
            var records = TestKafka.take(consumer, count);
            consumer.commitSync();
            return records.stream().map(ConsumerRecord::value).toList();
        }
    }

    private static Set<Errors> abandon(RawKafka raw, String group) throws IOException {
        var topic = new OffsetCommitRequestTopic().setName("orders");
        for (int partition = 0; partition < PARTITIONS; partition++) {
            topic.partitions()
                    .add(
                            new OffsetCommitRequestPartition()
                                    .setPartitionIndex(partition)
                                    .setCommittedMetadata("m".repeat(4096)));
        }
        var commit = new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic));
        return raw.call(commit, 8).errorCounts().keySet();
    }
}
