package proglog.kafka.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import proglog.kafka.groups.CommitFence;
import proglog.kafka.groups.CommitsApi;
import proglog.kafka.groups.Coordinator;
import proglog.kafka.groups.GroupExpiry;
import proglog.kafka.groups.GroupsApi;
import proglog.kafka.produce.Presence;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.RequestedTopic;
import proglog.kafka.protocol.TransactionErrors;
import proglog.topics.Transactions;
import proglog.topics.v1.Group;
import proglog.topics.v1.ProducerEpoch;

/// Serves `TxnOffsetCommit`. The offsets wait in their transaction. Thread-safe.
///
/// The member is checked and the offsets are proposed under the group coordinator's lock. So they
/// are pending before a rebalance gives their partitions to another member, which then waits for
/// the transaction's end.
public record TransactionOffsetsApi(
        Transactions transactions, Coordinator coordinator, CommitsApi commits, LateRequests late) {

    private static final short ADDS_FROM = 5; // KIP-890

    public TxnOffsetCommitResponseData commit(
            TxnOffsetCommitRequestData request, short version, Caller caller, Presence presence) {
        TransactionsApi.require(request.transactionalId(), caller);
        GroupsApi.requireForCommits(request.groupId(), caller);
        boolean isById = TxnOffsetCommitResponse.useTopicIds(version);
        var response = new TxnOffsetCommitResponseData();
        Group.Builder change = Group.newBuilder().setName(request.groupId());
        List<TxnOffsetCommitResponsePartition> valid = new ArrayList<>();
        for (var topic : request.topics()) {
            var ofTopic =
                    new TxnOffsetCommitResponseTopic()
                            .setName(topic.name())
                            .setTopicId(topic.topicId());
            response.topics().add(ofTopic);
            IntToLongFunction partitionIds =
                    commits.partitionIds(
                            RequestedTopic.of(topic.name(), topic.topicId(), isById),
                            topic.partitions().stream().mapToInt(one -> one.partitionIndex()),
                            caller);
            for (var partition : topic.partitions()) {
                var result =
                        new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex());
                ApiError error =
                        KafkaErrors.ofGroup(() -> {
                            change.putCommits(
                                    partitionIds.applyAsLong(partition.partitionIndex()),
                                    CommitsApi.commit(
                                                    partition.committedOffset(),
                                                    partition.committedLeaderEpoch(),
                                                    partition.committedMetadata(),
                                                    caller)
                                            .build());
                            valid.add(result);
                        });
                ofTopic.partitions().add(result.setErrorCode(error.error().code()));
            }
        }
        if (!valid.isEmpty()) {
            var sent =
                    new LateRequests.Sent(
                            request.transactionalId(), producer(request), request, presence);
            ApiError error =
                    TransactionErrors.of(() ->
                            late.ifTimely(
                                    LateRequests.Step.OFFSETS,
                                    sent,
                                    () -> store(request, version, change)));
            boolean isAbortable = error.is(Errors.INVALID_TXN_STATE);
            Errors outcome = isAbortable ? Errors.TRANSACTION_ABORTABLE : error.error();
            valid.forEach(result -> result.setErrorCode(outcome.code()));
        }
        return response;
    }

    private static ProducerEpoch producer(TxnOffsetCommitRequestData request) {
        return TransactionErrors.producer(request.producerId(), request.producerEpoch());
    }

    private void store(TxnOffsetCommitRequestData request, short version, Group.Builder change) {
        Group offsets =
                coordinator.with(led -> {
                    LongToIntFunction epochs = requireMember(led, request, version, change);
                    CommitsApi.requireRoom(
                            led,
                            led.stored(request.groupId()),
                            change,
                            request.generationIdOrMemberEpoch() >= 0);
                    Map.copyOf(change.getCommitsMap())
                            .forEach((id, commit) ->
                                    change.putCommits(
                                            id,
                                            commit.toBuilder()
                                                    .setLogEpoch(epochs.applyAsInt(id))
                                                    .build()));
                    return GroupExpiry.dated(change, led.store().clock().millis());
                });
        var _ =
                transactions.commitOffsets(
                        request.transactionalId(),
                        producer(request),
                        offsets,
                        version >= ADDS_FROM,
                        propose ->
                                coordinator.with(led -> {
                                    var _ = requireMember(led, request, version, change);
                                    return propose.get();
                                }),
                        TransactionsApi.deadline());
    }

    private static LongToIntFunction requireMember(
            Coordinator.Term led,
            TxnOffsetCommitRequestData request,
            short version,
            Group.Builder change) {
        return new CommitFence(
                        led,
                        request.groupId(),
                        request.memberId(),
                        request.groupInstanceId(),
                        request.generationIdOrMemberEpoch())
                .requireMayCommitInTransaction(version, change.getCommitsMap().keySet());
    }
}
