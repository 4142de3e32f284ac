package proglog.kafka.groups;

import java.util.Collection;
import java.util.Optional;
import java.util.function.LongToIntFunction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.jspecify.annotations.Nullable;
import proglog.topics.v1.Ownership;

/// Decides whether a client may commit or fetch the offsets of the group `name`, in either
/// protocol. Use it only inside [Coordinator#with].
///
/// The methods for commits take the ids of the partitions. They return the log epoch to which a
/// member's offset in each partition refers, and the present one for a client that is no member.
///
/// @param epoch the client's generation or member epoch; negative if it is no member
public record CommitFence(
        Coordinator.Term led,
        String name,
        String memberId,
        @Nullable String instanceId,
        int epoch) {

    private static final short HAS_MEMBER_EPOCH_FROM = 9;

    /// Rejects an OffsetCommit in `version` unless a member sends it, or the group is empty.
    LongToIntFunction requireMayCommit(short version, Collection<Long> partitions) {
        boolean hasMemberEpoch = version >= HAS_MEMBER_EPOCH_FROM;
        Optional<EpochGroup> found = led.findEpochGroup(name);
        if (found.isEmpty()) {
            ConsumerGroup group =
                    classic(hasMemberEpoch ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION);
            group.requireMayCommit(memberId, epoch, led.now());
            return epoch < 0 ? led::logEpoch : group::logEpoch;
        }
        if (epoch < 0 && found.get().members().isEmpty()) {
            return led::logEpoch;
        }
        EpochMember member = found.get().member(memberId, null);
        if (member.isClassic()) {
            return requireOwner(member, partitions, Errors.ILLEGAL_GENERATION);
        }
        if (!hasMemberEpoch) {
            throw Errors.UNSUPPORTED_VERSION.exception(
                    "a member with group.protocol=consumer needs version 9 of OffsetCommit");
        }
        return requireOwner(member, partitions, Errors.STALE_MEMBER_EPOCH);
    }

    /// Rejects a TxnOffsetCommit of a former member. A producer need not name a member at all.
    /// Returns the log epoch to store with each offset.
    public LongToIntFunction requireMayCommitInTransaction(
            short version, Collection<Long> partitions) {
        boolean isAnonymous = epoch < 0 && memberId.isEmpty() && instanceId == null;
        if (isAnonymous || (epoch < 0 && !led.hasMembers(name))) {
            return led::logEpoch;
        }
        Optional<EpochGroup> found = led.findEpochGroup(name);
        if (found.isPresent()) {
            EpochMember member = found.get().member(memberId, null);
            boolean isStale =
                    !member.isClassic()
                            && TxnOffsetCommitRequest.supportsStaleMemberEpochError(version);
            return requireOwner(
                    member,
                    partitions,
                    isStale ? Errors.STALE_MEMBER_EPOCH : Errors.ILLEGAL_GENERATION);
        }
        ConsumerGroup group =
                classic(
                        TxnOffsetCommitRequest.supportsGroupIdNotFoundError(version)
                                ? Errors.GROUP_ID_NOT_FOUND
                                : Errors.ILLEGAL_GENERATION);
        group.hear(memberId, epoch, led.now());
        return group::logEpoch;
    }

    /// Rejects an OffsetFetch that names a member of an [EpochGroup] with another epoch.
    void requireMayFetch() {
        if (led.findEpochGroup(name)
                .filter(group -> group.member(memberId, null).epoch != epoch)
                .isPresent()) {
            throw Errors.STALE_MEMBER_EPOCH.exception();
        }
    }

    private ConsumerGroup classic(Errors missing) {
        ConsumerGroup group = epoch < 0 ? led.open(name) : led.find(name, missing);
        return group.state() == ConsumerGroup.State.EMPTY
                ? group
                : StaticMembers.requireCurrent(group, memberId, instanceId);
    }

    // A member's epoch may rise while its commit is under way. So an earlier epoch passes for the
    // partitions that the member has owned ever since (KIP-1251).
    private LongToIntFunction requireOwner(
            EpochMember member, Collection<Long> partitions, Errors stale) {
        boolean ownsAll =
                partitions.stream()
                        .allMatch(id ->
                                ownership(member, id)
                                        .filter(one -> one.getEpoch() <= epoch)
                                        .isPresent());
        if (epoch > member.epoch || (epoch < member.epoch && !ownsAll)) {
            throw stale.exception();
        }
        return id -> ownership(member, id).map(Ownership::getLogEpoch).orElse(led.logEpoch(id));
    }

    private Optional<Ownership> ownership(EpochMember member, long partitionId) {
        return Optional.ofNullable(led.topics().keys().get(partitionId)).flatMap(member::ownership);
    }
}
