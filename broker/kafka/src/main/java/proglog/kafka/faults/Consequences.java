package proglog.kafka.faults;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.jspecify.annotations.Nullable;
import proglog.Deadline;
import proglog.kafka.groups.GroupControl;
import proglog.kafka.groups.GroupControl.Rebalancing;
import proglog.kafka.protocol.Caller;
import proglog.kafka.protocol.InjectedError.Place;
import proglog.kafka.protocol.Limits;
import proglog.kafka.protocol.TransactionErrors;
import proglog.topics.Transactions;

/// Keeps an injected error about a member or a producer true. Otherwise a group would wait for a
/// member that has been told that it is unknown. Thread-safe.
record Consequences(GroupControl groups, Transactions transactions) {

    private static final int SUCCESSORS_TIMEOUT_MILLIS = 1; // it begins no transaction

    /// The member of `group` in whose name a request comes.
    private record Sender(String group, String id, boolean isStatic) {

        static Optional<Sender> of(String group, @Nullable String id, @Nullable String instance) {
            return Optional.of(new Sender(group, id == null ? "" : id, instance != null));
        }
    }

    private static Optional<Sender> sender(AbstractRequest request) {
        if (request instanceof LeaveGroupRequest leave) {
            return leave.members().stream()
                    .findFirst()
                    .flatMap(one ->
                            Sender.of(
                                    leave.data().groupId(), one.memberId(), one.groupInstanceId()));
        } else if (request instanceof OffsetFetchRequest fetch) {
            return fetch.groups().stream()
                    .findFirst()
                    .flatMap(one -> Sender.of(one.groupId(), one.memberId(), null));
        }
        return switch (request.data()) {
            case JoinGroupRequestData data ->
                    Sender.of(data.groupId(), data.memberId(), data.groupInstanceId());
            case SyncGroupRequestData data ->
                    Sender.of(data.groupId(), data.memberId(), data.groupInstanceId());
            case HeartbeatRequestData data ->
                    Sender.of(data.groupId(), data.memberId(), data.groupInstanceId());
            case OffsetCommitRequestData data ->
                    Sender.of(data.groupId(), data.memberId(), data.groupInstanceId());
            case TxnOffsetCommitRequestData data ->
                    Sender.of(data.groupId(), data.memberId(), data.groupInstanceId());
            case ConsumerGroupHeartbeatRequestData data ->
                    Sender.of(
                            data.groupId(),
                            data.memberEpoch() == 0 ? "" : data.memberId(), // it only joins
                            data.instanceId());
            default -> Optional.empty();
        };
    }

    /// Whether a broker could give `error` to the sender of `request`. A client fails on an error
    /// of the other group protocol.
    boolean canBeTrue(Errors error, AbstractRequest request) {
        ApiKeys api = request.apiKey();
        if (error == Errors.UNKNOWN_TOPIC_ID && request instanceof MetadataRequest asked) {
            return asked.topicIds().stream().anyMatch(id -> !id.equals(Uuid.ZERO_UUID));
        }
        return sender(request)
                .map(sender ->
                        switch (error) {
                            case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID -> sender.isStatic();
                            case STALE_MEMBER_EPOCH -> hasMemberEpoch(sender);
                            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION ->
                                    api != ApiKeys.OFFSET_COMMIT || !hasMemberEpoch(sender);
                            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH ->
                                    !sender.id().isEmpty()
                                            || api == ApiKeys.OFFSET_COMMIT
                                            || api == ApiKeys.LEAVE_GROUP;
                            default -> true;
                        })
                .orElse(true);
    }

    private boolean hasMemberEpoch(Sender sender) {
        return groups.rebalancing(sender.group(), sender.id())
                .equals(Optional.of(Rebalancing.BY_HEARTBEAT));
    }

    /// Does to the sender of `request` what `error` says.
    void makeTrue(Errors error, AbstractRequest request, List<Mention> mentions, Caller caller) {
        switch (error) {
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID ->
                    sender(request).ifPresent(one -> groups.remove(one.group(), one.id()));
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION ->
                    sender(request).ifPresent(one -> groups.rebalance(one.group(), one.id()));
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH ->
                    mentions.stream()
                            .filter(one -> one.place() == Place.TRANSACTION)
                            .forEach(one -> fence(one.name(), caller));
            default -> {}
        }
    }

    // A successor takes the transactional id, which aborts the open transaction. If that is
    // rejected, the id is invalid or its transaction is ending anyway.
    private void fence(String transactionalId, Caller caller) {
        var _ =
                TransactionErrors.of(() -> {
                    var _ =
                            transactions.init(
                                    transactionalId,
                                    caller.principal(),
                                    SUCCESSORS_TIMEOUT_MILLIS,
                                    Optional.empty(),
                                    Deadline.after(Limits.PATIENCE));
                });
    }
}
