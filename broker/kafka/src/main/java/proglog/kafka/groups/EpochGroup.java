package proglog.kafka.groups;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import proglog.topics.catalogue.BrokerSettings;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

/// One consumer group in the protocol of KIP-848. The class has no thread, clock or disk: its
/// caller passes the time in milliseconds, calls [#tick], stores what [#takeUnstored] returns, and
/// holds a response back until its member [#isStored]. A rejected request throws an `ApiException`.
/// Not thread-safe.
///
/// A change of members, subscriptions, topics or the assignor raises the group's epoch, and gives
/// it a new [Target]. The [Handover] then moves each member towards that target.
///
/// Any response may be lost, so an assignment is repeated until its member has acknowledged it.
final class EpochGroup {

    private final String name;
    private final Map<String, EpochMember> members = new LinkedHashMap<>();
    private final Target target;
    private final Handover handover;
    private final Set<String> unstored = new HashSet<>(); // the ids of changed and removed members
    private final Set<String> storing = new HashSet<>();
    private GroupEntry settings = GroupEntry.getDefaultInstance();
    private BrokerSettings broker = BrokerSettings.NONE;
    private int epoch;
    private long assignedAt = Long.MIN_VALUE; // when the target last changed
    private long memberBytes;

    /// Loads a `stored` group. Its members have one session timeout to find this coordinator.
    EpochGroup(Roster stored, long now) {
        name = stored.getName();
        epoch = Math.max(1, stored.getEpoch()); // a member with the epoch 0 would be joining
        List<EpochMember> loaded =
                stored.getMembersList().stream().map(one -> new EpochMember(one, now)).toList();
        target = new Target(Math.max(1, stored.getTargetEpoch()), loaded);
        handover = new Handover(target, unstored::add);
        loaded.forEach(this::add);
        if (isClassic()) { // it changes protocols, so the store may have it in the other one
            unstored.addAll(members.keySet());
            unstored.addAll(stored.getRemovedList());
        }
    }

    private void add(EpochMember member) {
        members.put(member.id(), member);
        handover.add(member);
        memberBytes += EpochMember.bytes(member.profile);
    }

    private void drop(EpochMember member) {
        members.remove(member.id());
        handover.drop(member);
        memberBytes -= EpochMember.bytes(member.profile);
        unstored.add(member.id());
    }

    /// Lets a member join, go on or leave.
    ///
    /// @param room throws unless the group may grow by that many bytes
    ConsumerGroupHeartbeatResponseData heartbeat(
            Heartbeat heartbeat, TopicLayout topics, LongConsumer room, long now) {
        var response = new ConsumerGroupHeartbeatResponseData().setMemberId(heartbeat.memberId());
        if (heartbeat.epoch() < Heartbeat.JOINS) {
            leave(heartbeat, now);
            return response.setMemberEpoch(heartbeat.epoch());
        }
        EpochMember member =
                heartbeat.epoch() == Heartbeat.JOINS
                        ? join(heartbeat, topics, room, now)
                        : resume(heartbeat, topics, room);
        heartbeat
                .matches()
                .forEach((id, found) -> find(id).ifPresent(one -> match(one, found, room)));
        hear(member, topics, room, now);
        heartbeat
                .owned()
                .ifPresent(own -> {
                    member.reported = Optional.of(own);
                    member.knowsAssignment = own.equals(member.assigned.keySet());
                });
        handover.move(member, heartbeat.epoch(), heartbeat.owned(), topics, now);
        if (!member.knowsAssignment || heartbeat.isFull()) {
            response.setAssignment(member.nextAssignment());
        }
        boolean waits = handover.state(member) == MemberState.UNRELEASED_PARTITIONS;
        return response.setMemberEpoch(member.epoch)
                .setHeartbeatIntervalMs(GroupSetting.heartbeatMillis(settings, broker, waits));
    }

    /// Notes that `member` is alive, and computes a new target if one is due. The assignment
    /// interval never delays a target that takes a topic from `member`, which may not see it.
    void hear(EpochMember member, TopicLayout topics, LongConsumer room, long now) {
        if (now >= assignedAt + GroupSetting.ASSIGNMENT_INTERVAL.of(settings, broker)
                || !target.fits(member, topics)) {
            int before = target.epoch();
            epoch = target.update(epoch, members.values(), topics, room);
            assignedAt = target.epoch() == before ? assignedAt : now;
        }
        member.heard = now;
    }

    /// Takes note of the group's present `settings`, and of the defaults of its `broker`.
    void configure(GroupEntry settings, BrokerSettings broker) {
        this.broker = broker;
        this.settings = settings;
    }

    int sessionMillis() {
        return GroupSetting.SESSION_TIMEOUT.of(settings, broker);
    }

    // Not every client detects truncation, so a member that was reading a partition when it was
    // recovered must return to its committed offsets. It owns its partitions until it rejoins.
    private EpochMember resume(Heartbeat heartbeat, TopicLayout topics, LongConsumer room) {
        EpochMember member = sender(heartbeat);
        member.requireEpoch(heartbeat);
        if (member.readsLostRecords(topics)) {
            throw Errors.FENCED_MEMBER_EPOCH.exception(
                    "a partition was recovered; the member must return to its committed offsets");
        }
        update(member, admitted(heartbeat::update, Optional.of(member), room));
        return member;
    }

    private EpochMember join(Heartbeat heartbeat, TopicLayout topics, LongConsumer room, long now) {
        String id = heartbeat.memberId();
        Optional<EpochMember> former =
                ofInstance(heartbeat.request().instanceId()).or(() -> find(id));
        if (former.filter(one -> !one.id().equals(id) && one.epoch != Heartbeat.RESTARTS)
                .filter(one -> !one.isClassic()) // which never says that it restarts
                .isPresent()) {
            throw Errors.UNRELEASED_INSTANCE_ID.exception(
                    ("another consumer has the group.instance.id '%s'; give each consumer its own,"
                                    + " or wait %s s for the session of a crashed one to end")
                            .formatted(heartbeat.request().instanceId(), sessionMillis() / 1000));
        }
        return enrol(admitted(heartbeat::update, former, room), former, topics, now);
    }

    /// Lets a member of the classic protocol join or rejoin, and takes it as far as it can go.
    ///
    /// @param reads the partitions that it has not given up
    EpochMember join(
            RosterMember profile,
            Set<PartitionKey> reads,
            TopicLayout topics,
            LongConsumer room,
            long now) {
        Optional<EpochMember> former =
                ofInstance(profile.getInstanceId()).or(() -> find(profile.getId()));
        EpochMember member = enrol(admitted(_ -> profile, former, room), former, topics, now);
        hear(member, topics, room, now);
        handover.move(member, member.epoch, Optional.of(reads), topics, now);
        return member;
    }

    private EpochMember enrol(
            RosterMember profile, Optional<EpochMember> former, TopicLayout topics, long now) {
        String id = profile.getId();
        EpochMember member =
                former.orElseGet(
                        () -> new EpochMember(RosterMember.newBuilder().setId(id).build(), now));
        if (former.isEmpty()) {
            add(member);
        } else if (!member.id().equals(id)) {
            rename(member, id);
        }
        if (member.readsLostRecords(topics)) {
            // The new epoch fences the commits that the member has sent before it rejoined.
            member.revoke(_ -> true, now);
            handover.release(member);
            epoch++;
            assignedAt = Long.MIN_VALUE;
        }
        update(member, profile);
        member.calledAt = OptionalLong.empty();
        member.knowsAssignment = false;
        return member;
    }

    // The next process of a static member takes over the partitions of the former one.
    private void rename(EpochMember member, String id) {
        find(id).ifPresent(this::remove);
        drop(member);
        target.rename(member.id(), id);
        member.profile = member.profile.toBuilder().setId(id).build();
        member.epoch = Heartbeat.JOINS;
        add(member);
    }

    private void match(EpochMember member, Patterns.Matches found, LongConsumer room) {
        if (found.search().pattern().equals(member.profile.getPattern())) {
            UnaryOperator<RosterMember> matched =
                    before ->
                            before.toBuilder().clearMatched().addAllMatched(found.topics()).build();
            update(member, admitted(matched, Optional.of(member), room));
            member.searched = Optional.of(found.search());
            member.caller = found.caller();
        }
    }

    private static RosterMember admitted(
            UnaryOperator<RosterMember> change, Optional<EpochMember> former, LongConsumer room) {
        Optional<RosterMember> before = former.map(member -> member.profile);
        RosterMember after = change.apply(before.orElse(RosterMember.getDefaultInstance()));
        long growth = EpochMember.bytes(after) - before.map(EpochMember::bytes).orElse(0L);
        if (growth > 0) {
            room.accept(growth);
        }
        return after;
    }

    private void update(EpochMember member, RosterMember profile) {
        if (profile.equals(member.profile)) {
            return;
        }
        if (!EpochMember.topics(profile).equals(EpochMember.topics(member.profile))) {
            epoch++;
        }
        memberBytes += EpochMember.bytes(profile) - EpochMember.bytes(member.profile);
        member.profile = profile;
        target.doubt();
        unstored.add(member.id());
    }

    private void leave(Heartbeat heartbeat, long now) {
        EpochMember member = sender(heartbeat);
        if (heartbeat.epoch() == Heartbeat.LEAVES) {
            remove(member);
            return;
        }
        handover.release(member);
        member.epoch = Heartbeat.RESTARTS;
        member.assigned.replaceAll((_, one) -> one.toBuilder().clearEpoch().build());
        member.heard = now;
        unstored.add(member.id());
    }

    /// Removes `member`, and frees its partitions.
    void remove(EpochMember member) {
        drop(member);
        target.forget(member.id());
        epoch++;
        if (members.isEmpty()) {
            target.emptyAt(epoch);
            assignedAt = Long.MIN_VALUE;
        }
    }

    /// Removes the members that have timed out, and returns them.
    List<EpochMember> tick(long now) {
        int session = sessionMillis();
        List<EpochMember> late =
                members.values().stream()
                        .filter(member -> member.hasTimedOut(session, now))
                        .toList();
        late.forEach(this::remove);
        return late;
    }

    Optional<EpochMember> find(String id) {
        return Optional.ofNullable(members.get(id));
    }

    /// The static member with the id `instance`.
    Optional<EpochMember> ofInstance(@Nullable String instance) {
        return members.values().stream()
                .filter(member -> !member.profile.getInstanceId().isEmpty())
                .filter(member -> member.profile.getInstanceId().equals(instance))
                .findAny();
    }

    /// Returns the member `id`. Throws if there is none, or if `instance` is not its instance id.
    EpochMember member(String id, @Nullable String instance) {
        EpochMember member =
                find(id).filter(one ->
                                instance == null || one.profile.getInstanceId().equals(instance))
                        .or(() -> ofInstance(instance))
                        .orElseThrow(Errors.UNKNOWN_MEMBER_ID::exception);
        if (!member.id().equals(id)) {
            throw Errors.FENCED_INSTANCE_ID.exception(
                    "another consumer has joined with the group.instance.id '%s'; give each consumer its own"
                            .formatted(instance));
        }
        return member;
    }

    private EpochMember sender(Heartbeat heartbeat) {
        return Optional.of(member(heartbeat.memberId(), heartbeat.request().instanceId()))
                .filter(member -> !member.isClassic())
                .orElseThrow(Errors.UNKNOWN_MEMBER_ID::exception);
    }

    /// Returns the change to store, if there is one. The caller reports the outcome to [#stored]
    /// before it takes the next one. A change has all members that differ from the stored ones, so
    /// the stored group never gives a partition two owners.
    Optional<Roster> takeUnstored() {
        if (unstored.isEmpty()) {
            return Optional.empty();
        }
        Roster.Builder change = head();
        for (String id : unstored) {
            find(id).ifPresentOrElse(
                            one -> change.addMembers(one.stored()), () -> change.addRemoved(id));
        }
        storing.addAll(unstored);
        unstored.clear();
        return Optional.of(change.build());
    }

    /// Reports whether the last change was stored. If not, the next change repeats its members.
    void stored(boolean isStored) {
        if (!isStored) {
            unstored.addAll(storing);
        }
        storing.clear();
    }

    /// Whether the next coordinator would know all that has happened to the member `id`.
    boolean isStored(String id) {
        return !unstored.contains(id) && !storing.contains(id);
    }

    private Roster.Builder head() {
        return Roster.newBuilder().setName(name).setEpoch(epoch).setTargetEpoch(target.epoch());
    }

    /// The group with all its members.
    Roster roster() {
        return head().addAllMembers(members().stream().map(EpochMember::stored).toList()).build();
    }

    Collection<EpochMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    int epoch() {
        return epoch;
    }

    Target target() {
        return target;
    }

    Handover handover() {
        return handover;
    }

    /// Whether it has members, and all of them use the classic protocol.
    boolean isClassic() {
        return !members.isEmpty() && members.values().stream().allMatch(EpochMember::isClassic);
    }

    /// The topics to which any member subscribes.
    Set<String> subscribed() {
        return members.values().stream()
                .flatMap(member -> EpochMember.topics(member.profile).stream())
                .collect(Collectors.toSet());
    }

    /// The state, as Kafka's tools show it.
    String state() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (epoch > target.epoch()) {
            return "Assigning";
        }
        return members.values().stream().allMatch(handover::hasArrived) ? "Stable" : "Reconciling";
    }

    /// Whether the group has no members, and that is stored.
    boolean isUnused() {
        return members.isEmpty() && unstored.isEmpty() && storing.isEmpty();
    }

    /// An estimate of the group's memory use.
    long bytes() {
        return memberBytes + target.bytes();
    }
}
