package proglog.oracle;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import proglog.oracle.TransactionSide.Sender;

/// The consumer group of a [TransactionSide], which has one member at most. For one thread only.
final class GroupSide {

    private static final int LONG_MILLIS = 1_800_000;

    private final TransactionSide side;
    private final String topic;
    private final String group;
    private String member = "";
    private int generation = -1;

    GroupSide(TransactionSide side, String topic, String group) {
        this.side = side;
        this.topic = topic;
        this.group = group;
    }

    /// @param as `none`, `member`, `stranger`, or the member as `stale` in another generation or as
    ///   `lost` in none
    String commitOffset(Sender sender, String as, int index, long offset, int version) {
        var partition =
                new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(index)
                        .setCommittedOffset(offset);
        var request =
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(sender.id())
                        .setProducerId(side.producerId(sender))
                        .setProducerEpoch((short) sender.epoch())
                        .setGroupId(group)
                        .setTopics(
                                List.of(
                                        new TxnOffsetCommitRequestTopic()
                                                .setName(topic)
                                                .setTopicId(side.topicId())
                                                .setPartitions(List.of(partition))));
        if (!as.equals("none")) {
            request.setMemberId(as.equals("stranger") ? "stranger" : member)
                    .setGenerationIdOrMemberEpoch(
                            as.equals("stale")
                                    ? generation + 2
                                    : as.equals("lost") ? -1 : generation);
        }
        return TransactionSide.outcome(side.call(request, version));
    }

    /// Commits an offset outside of transactions.
    String commitPlainly(int index, long offset) {
        var partition =
                new OffsetCommitRequestPartition()
                        .setPartitionIndex(index)
                        .setCommittedOffset(offset);
        var request =
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setMemberId(member)
                        .setGenerationIdOrMemberEpoch(generation);
        request.topics()
                .add(
                        new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(List.of(partition)));
        return TransactionSide.outcome(side.call(request, 8));
    }

    /// Lets the group's only member join. Without `syncs`, the rebalance stays incomplete.
    String join(boolean syncs) {
        var request =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(member)
                        .setProtocolType("consumer")
                        .setSessionTimeoutMs(LONG_MILLIS)
                        .setRebalanceTimeoutMs(LONG_MILLIS);
        byte[] subscription =
                Utils.toArray(
                        ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))));
        request.protocols()
                .add(new JoinGroupRequestProtocol().setName("range").setMetadata(subscription));
        var joined = (JoinGroupResponseData) side.call(request, 3);
        member = joined.memberId();
        generation = joined.generationId();
        var sync =
                new SyncGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(member)
                        .setGenerationId(generation);
        return TransactionSide.outcome(
                syncs ? side.call(sync, 3) : joined, "generation " + generation);
    }

    String fetchOffsets(boolean requiresStable, boolean asksForAll) {
        var named = new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(0, 1));
        var request =
                new OffsetFetchRequestData()
                        .setGroupId(group)
                        .setRequireStable(requiresStable)
                        .setTopics(asksForAll ? null : List.of(named));
        return ((OffsetFetchResponseData) side.call(request, 7))
                .topics().stream()
                        .flatMap(one -> one.partitions().stream())
                        .map(one ->
                                "%s: %s %s"
                                        .formatted(
                                                one.partitionIndex(),
                                                Errors.forCode(one.errorCode()),
                                                one.committedOffset()))
                        .sorted()
                        .toList()
                        .toString();
    }
}
