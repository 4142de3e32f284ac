package proglog.kafka.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import proglog.kafka.protocol.Caller;
import proglog.topics.v1.Ownership;
import proglog.topics.v1.RosterMember;

/// A member of an [EpochGroup]. It owns the partitions that are assigned to it, and those that it
/// was told to give up and may still read. Not thread-safe.
final class EpochMember {

    private static final int BYTES = 768;
    private static final int BYTES_OF_A_NAME = 40; // besides its characters

    /// What the member has said of itself; the epochs and partitions of this message are not set.
    RosterMember profile;

    int epoch;
    int previousEpoch; // the one that the client had at the member's last change
    final Map<PartitionKey, Ownership> assigned = new HashMap<>();
    final Map<PartitionKey, Ownership> revoking = new HashMap<>();
    boolean knowsAssignment; // the client has acknowledged it to this coordinator
    Optional<Set<PartitionKey>> reported = Optional.empty(); // what it has last acknowledged
    private boolean hasRepeatedGrant; // in the last response
    long heard;
    long revokingSince;
    OptionalLong calledAt = OptionalLong.empty(); // when a classic member was told to rejoin
    Optional<Patterns.Search> searched = Optional.empty();
    Optional<Caller> caller = Optional.empty(); // of that search

    EpochMember(RosterMember stored, long now) {
        profile =
                stored.toBuilder()
                        .clearEpoch()
                        .clearPreviousEpoch()
                        .clearAssigned()
                        .clearRevoking()
                        .build();
        epoch = stored.getEpoch();
        previousEpoch = stored.getPreviousEpoch();
        stored.getAssignedList().forEach(one -> assigned.put(PartitionKey.of(one), one));
        stored.getRevokingList().forEach(one -> revoking.put(PartitionKey.of(one), one));
        heard = now;
        revokingSince = now;
    }

    /// About how much memory a member with `profile` takes without its partitions.
    static long bytes(RosterMember profile) {
        long names = (long) profile.getTopicsCount() + profile.getMatchedCount();
        return BYTES + BYTES_OF_A_NAME * names + profile.getSerializedSize();
    }

    /// The topics that a member with `profile` subscribes to, by name or by its pattern.
    static Set<String> topics(RosterMember profile) {
        Set<String> topics = new HashSet<>(profile.getTopicsList());
        topics.addAll(profile.getMatchedList());
        return topics;
    }

    String id() {
        return profile.getId();
    }

    /// Whether it uses the classic protocol, while its group changes protocols.
    boolean isClassic() {
        return profile.getClassicProtocolsCount() > 0;
    }

    boolean hasSearched(Patterns.Search search) {
        return searched.equals(Optional.of(search));
    }

    RosterMember stored() {
        return profile.toBuilder()
                .setEpoch(epoch)
                .setPreviousEpoch(previousEpoch)
                .addAllAssigned(assigned.values())
                .addAllRevoking(revoking.values())
                .build();
    }

    /// The assignment for the next response.
    ///
    /// A client acknowledges only an assignment that differs from its own. If it has missed the
    /// grant of the partitions that it must now give up, it would never release them. So every
    /// other response repeats that grant, until the client says what it has.
    Assignment nextAssignment() {
        hasRepeatedGrant =
                !hasRepeatedGrant
                        && !revoking.isEmpty()
                        && reported.equals(Optional.of(assigned.keySet()));
        Assignment assignment = new Assignment();
        PartitionKey.byTopic(hasRepeatedGrant ? owned() : assigned.keySet())
                .forEach((topic, indexes) ->
                        assignment
                                .topicPartitions()
                                .add(
                                        new TopicPartitions()
                                                .setTopicId(topic)
                                                .setPartitions(indexes)));
        return assignment;
    }

    Set<PartitionKey> owned() {
        Set<PartitionKey> owned = new HashSet<>(assigned.keySet());
        owned.addAll(revoking.keySet());
        return owned;
    }

    Optional<Ownership> ownership(PartitionKey partition) {
        return Optional.ofNullable(assigned.getOrDefault(partition, revoking.get(partition)));
    }

    /// Fences a heartbeat from another epoch, unless the member may have missed the responses
    /// since.
    void requireEpoch(Heartbeat heartbeat) {
        boolean isRetry =
                heartbeat.epoch() < epoch
                        && heartbeat.epoch() >= previousEpoch
                        && previousEpoch > Heartbeat.JOINS
                        && heartbeat.owned().map(owned()::containsAll).orElse(true);
        if (heartbeat.epoch() != epoch && !isRetry) {
            throw Errors.FENCED_MEMBER_EPOCH.exception(
                    "the member has the epoch %s, not %s; it must give up its partitions and rejoin"
                            .formatted(epoch, heartbeat.epoch()));
        }
    }

    /// Whether a partition was recovered after the member got it.
    boolean readsLostRecords(TopicLayout topics) {
        return !topics.logEpochs().isEmpty()
                && owned().stream()
                        .anyMatch(key ->
                                ownership(key).orElseThrow().getLogEpoch() < topics.logEpoch(key));
    }

    /// Tells the member to give up the assigned partitions that are `unwanted`.
    void revoke(Predicate<PartitionKey> unwanted, long now) {
        int before = revoking.size();
        assigned.forEach((key, ownership) -> {
            if (unwanted.test(key)) {
                revoking.put(key, ownership);
            }
        });
        revoking.keySet().forEach(assigned::remove);
        revokingSince = revoking.size() > before ? now : revokingSince;
    }

    /// Whether its session has ended. A classic member has a session timeout of its own.
    boolean isSilent(int sessionMillis, long now) {
        return now - heard >= (isClassic() ? profile.getSessionMillis() : sessionMillis);
    }

    /// Whether it [#isSilent], or has not done within its rebalance timeout what it was told.
    boolean hasTimedOut(int sessionMillis, long now) {
        long told = Math.min(revoking.isEmpty() ? now : revokingSince, calledAt.orElse(now));
        return isSilent(sessionMillis, now)
                || ((!revoking.isEmpty() || calledAt.isPresent())
                        && now - told >= profile.getRebalanceMillis());
    }
}
