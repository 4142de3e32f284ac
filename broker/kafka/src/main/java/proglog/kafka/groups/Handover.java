package proglog.kafka.groups;

import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Moves the members of an [EpochGroup] towards its [Target], so that no partition has two owners.
/// Each member moves at its own requests, while the others keep reading. Not thread-safe.
///
/// ```text
///   STABLE ─▶ UNREVOKED_PARTITIONS ─▶ UNRELEASED_PARTITIONS ─▶ STABLE
///             gives up what is not    has the new epoch, and gets each
///             its target              new partition once it has no owner
/// ```
final class Handover {

    private final Set<PartitionKey> owned = new HashSet<>(); // by any member
    private final Target target;
    private final Consumer<String> changed;

    /// @param changed gets the id of each member that must be stored again
    Handover(Target target, Consumer<String> changed) {
        this.target = target;
        this.changed = changed;
    }

    void add(EpochMember member) {
        owned.addAll(member.owned());
    }

    void drop(EpochMember member) {
        member.owned().forEach(owned::remove);
    }

    // In the target's epoch, a member has only partitions of its target.
    MemberState state(EpochMember member) {
        if (!member.revoking.isEmpty()) {
            return MemberState.UNREVOKED_PARTITIONS;
        }
        return member.epoch == target.epoch()
                        && member.assigned.size() < target.of(member.id()).size()
                ? MemberState.UNRELEASED_PARTITIONS
                : MemberState.STABLE;
    }

    boolean hasArrived(EpochMember member) {
        return member.epoch == target.epoch() && state(member) == MemberState.STABLE;
    }

    /// Whether `member` has a step to take that waits for no other member.
    boolean canMove(EpochMember member) {
        return switch (state(member)) {
            case STABLE -> member.epoch != target.epoch();
            case UNREVOKED_PARTITIONS -> true;
            case UNRELEASED_PARTITIONS -> !owned.containsAll(target.of(member.id()));
        };
    }

    /// Takes `member` as far as it can go.
    ///
    /// @param known the epoch in the member's request
    /// @param reads the partitions that the member reads, if its request says so
    void move(
            EpochMember member,
            int known,
            Optional<Set<PartitionKey>> reads,
            TopicLayout topics,
            long now) {
        if (hasArrived(member)) {
            return;
        }
        int epochBefore = member.epoch;
        Set<PartitionKey> before = Set.copyOf(member.assigned.keySet());
        Set<PartitionKey> wanted = target.of(member.id());
        if (mayReadRevoked(member, reads)) {
            Set<String> subscribed = EpochMember.topics(member.profile);
            member.revoke(key -> !subscribed.contains(topics.names().get(key.topic())), now);
        } else {
            release(member);
            member.revoke(key -> !wanted.contains(key), now);
            if (!mayReadRevoked(member, reads)) {
                release(member);
                member.epoch = target.epoch();
                wanted.stream()
                        .filter(key -> !owned.contains(key))
                        .forEach(key ->
                                member.assigned.put(
                                        key, key.owned(member.epoch, topics.logEpoch(key))));
                owned.addAll(member.assigned.keySet());
            }
        }
        boolean isReassigned = !member.assigned.keySet().equals(before);
        if (isReassigned || member.epoch != epochBefore) {
            member.previousEpoch = known;
            member.knowsAssignment &= !isReassigned;
            changed.accept(member.id());
        }
    }

    private static boolean mayReadRevoked(EpochMember member, Optional<Set<PartitionKey>> reads) {
        return !member.revoking.isEmpty()
                && reads.map(own -> !Collections.disjoint(own, member.revoking.keySet()))
                        .orElse(true);
    }

    /// Frees the partitions that `member` was told to give up.
    void release(EpochMember member) {
        if (!member.revoking.isEmpty()) {
            member.revoking.keySet().forEach(owned::remove);
            member.revoking.clear();
            changed.accept(member.id());
        }
    }
}
