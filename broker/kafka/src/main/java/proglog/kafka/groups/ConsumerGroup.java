package proglog.kafka.groups;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Member;

/// One consumer group in Kafka's classic protocol. The class has no thread, clock or disk: its
/// caller passes the time in milliseconds, calls [#tick], and stores what [#takeUnstored] returns.
/// A rejected request throws an `ApiException`. Not thread-safe.
///
/// ```text
///            a member joins           all have joined          the assignment is stored
///   Empty ─▶ PreparingRebalance ───▶ CompletingRebalance ───▶ Stable
///     ▲            │   ▲                     │                   │
///     └── nobody ──┘   └──── a member joins, leaves or is silent ┘
/// ```
///
/// The first member is the group leader: it receives all subscriptions and computes each member's
/// assignment. So the coordinator treats eager and cooperative rebalances alike; a cooperative one
/// just takes two rounds.
final class ConsumerGroup {

    // Each new member begins the initial delay again, up to this many times its length in all.
    private static final int MAX_DELAYS = 6;

    // With these protocols, members give up all partitions before they join again.
    private static final Set<String> EAGER = Set.of("range", "roundrobin", "sticky");

    /// The states of a group, with the names that Kafka's tools show.
    enum State {
        EMPTY("Empty"),
        PREPARING("PreparingRebalance"),
        COMPLETING("CompletingRebalance"),
        STABLE("Stable");

        final String shown;

        State(String shown) {
            this.shown = shown;
        }
    }

    private final SequencedMap<String, Seat> seats = new LinkedHashMap<>(); // the leader first
    private final Map<String, Long> invited = new HashMap<>(); // reserved ids and their expiry
    private final Supplier<Map<Long, Integer>> presentEpochs;
    private final long initialDelay;
    private State state;
    private int generation;
    private String protocolType;
    private String protocol;
    private long began; // when the current state began
    private long gatheredAt;
    private Map<Long, Integer> logEpochs; // when this generation began
    private boolean isAssigned; // in this generation
    private Optional<Generation> unstored = Optional.empty();

    /// Loads a `stored` group. Its members have one session timeout to find this coordinator.
    ///
    /// @param presentEpochs the epochs of the partitions that were ever recovered, by their ids
    /// @param initialDelay how long an empty group waits for a further member, because the
    ///   consumers of an application usually start together
    ConsumerGroup(
            Generation stored,
            Supplier<Map<Long, Integer>> presentEpochs,
            long initialDelay,
            long now) {
        this.initialDelay = initialDelay;
        this.presentEpochs = presentEpochs;
        logEpochs = stored.getLogEpochsMap();
        generation = stored.getNumber();
        protocolType = stored.getProtocolType();
        protocol = stored.getProtocol();
        for (Member member : stored.getMembersList()) {
            seats.put(
                    member.getId(),
                    new Seat(member, Map.of(protocol, member.getSubscription()), now));
        }
        state = seats.isEmpty() ? State.EMPTY : State.STABLE;
    }

    /// Reserves the id of `member`, which then joins with it. Without this step, a client that lost
    /// its first response would leave behind a member for which the group would wait.
    void invite(Member member, String type, Set<String> protocols, long now) {
        requireCompatible(member, type, protocols);
        invited.put(member.getId(), now + member.getSessionMillis());
    }

    /// Adds or updates `member`. The result completes when all members of its generation have
    /// joined, or at once if a static member has restarted in a stable group.
    CompletableFuture<JoinGroupResponseData> join(
            Member member, String type, Map<String, ByteString> protocols, long now) {
        String id = member.getId();
        requireCompatible(member, type, protocols.keySet());
        boolean isNew = invited.remove(id) != null;
        Seat seat = isNew ? new Seat(member, protocols, now) : seat(id);
        seat.heard = now;
        boolean inherits = isNew && StaticMembers.takeOver(seats, seat, protocol);
        if (inherits && state == State.STABLE && type.equals(protocolType)) {
            unstored = Optional.of(generation());
            return CompletableFuture.completedFuture(joined(id).setSkipAssignment(assigns(id)));
        }
        boolean repeats =
                !isNew
                        && seat.offers(protocols)
                        && (state == State.COMPLETING || (state == State.STABLE && !assigns(id)));
        if (repeats) {
            return CompletableFuture.completedFuture(joined(id));
        }
        seat.refuse(Errors.REBALANCE_IN_PROGRESS);
        CompletableFuture<JoinGroupResponseData> response = new CompletableFuture<>();
        seat.joining = response;
        seat.member = member.toBuilder().setAssignment(seat.member.getAssignment()).build();
        seat.protocols = protocols;
        seats.put(id, seat);
        protocolType = type;
        boolean gathers = state == State.EMPTY || (isNew && now < gatheredAt);
        rebalance(now);
        long longest = Math.min(MAX_DELAYS * initialDelay, member.getRebalanceMillis());
        gatheredAt = gathers ? Math.min(now + initialDelay, began + longest) : gatheredAt;
        tick(now);
        return response;
    }

    private void requireCompatible(Member member, String type, Set<String> protocols) {
        Set<String> common = new HashSet<>(protocols);
        for (Seat seat : seats.values()) {
            if (!seat.belongsTo(member)) {
                common.retainAll(type.equals(protocolType) ? seat.protocols.keySet() : Set.of());
            }
        }
        if (type.isEmpty() || common.isEmpty()) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception(
                    "the member has no protocol in common with its group; give all members a common"
                            + " partition.assignment.strategy");
        }
    }

    private Seat seat(String id) {
        Seat seat = seats.get(id);
        if (seat == null) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        return seat;
    }

    private boolean assigns(String id) {
        return seats.firstEntry().getKey().equals(id);
    }

    /// Makes all members join again.
    void rebalance(long now) {
        if (state == State.COMPLETING) {
            seats.values().forEach(seat -> seat.assign(ByteString.EMPTY));
        }
        if (state != State.PREPARING) {
            hearThoseThatSync(now);
            seats.values().forEach(seat -> seat.refuseSync(Errors.REBALANCE_IN_PROGRESS));
            state = State.PREPARING;
            began = now;
        }
    }

    // A member sends no heartbeats while it waits for its assignment.
    private void hearThoseThatSync(long now) {
        seats.values().forEach(seat -> seat.heard = seat.syncing == null ? seat.heard : now);
    }

    /// Removes the members that have timed out, and ends a rebalance once all members have joined.
    void tick(long now) {
        invited.values().removeIf(until -> until <= now);
        long patience =
                seats.values().stream()
                        .mapToLong(seat -> seat.member.getRebalanceMillis())
                        .max()
                        .orElse(0);
        boolean isOverdue = state != State.STABLE && now - began >= patience;
        if (seats.values()
                .removeIf(seat ->
                        seat.joining == null
                                && seat.syncing == null
                                && (isOverdue
                                        || now - seat.heard >= seat.member.getSessionMillis()))) {
            rebalance(now);
        }
        if (state == State.PREPARING
                && now >= gatheredAt
                && seats.values().stream().allMatch(seat -> seat.joining != null)) {
            nextGeneration(now);
        }
    }

    private void nextGeneration(long now) {
        generation++;
        began = now;
        isAssigned = false;
        state = seats.isEmpty() ? State.EMPTY : State.COMPLETING;
        protocol = seats.isEmpty() ? "" : Seat.elected(seats.values());
        logEpochs = seats.isEmpty() ? Map.of() : presentEpochs.get();
        seats.values().forEach(seat -> seat.begin(protocol, now));
        seats.forEach((id, seat) -> {
            Objects.requireNonNull(seat.joining).complete(joined(id));
            seat.joining = null;
        });
        unstored = seats.isEmpty() ? Optional.of(generation()) : unstored;
    }

    private JoinGroupResponseData joined(String id) {
        JoinGroupResponseData response =
                new JoinGroupResponseData()
                        .setGenerationId(generation)
                        .setProtocolType(protocolType)
                        .setProtocolName(protocol)
                        .setLeader(seats.firstEntry().getKey())
                        .setMemberId(id);
        if (assigns(id)) {
            response.setMembers(seats.values().stream().map(Seat::forLeader).toList());
        }
        return response;
    }

    /// Completes with the assignment of the member `id`, once that assignment is stored.
    ///
    /// @param shares the assignments of all members; only the group leader sends them
    CompletableFuture<SyncGroupResponseData> sync(
            String id, int in, Map<String, ByteString> shares, long now) {
        heartbeat(id, in, now);
        Seat seat = seat(id);
        if (state == State.STABLE) {
            return CompletableFuture.completedFuture(share(seat));
        }
        seat.refuseSync(Errors.REBALANCE_IN_PROGRESS);
        CompletableFuture<SyncGroupResponseData> response = new CompletableFuture<>();
        seat.syncing = response;
        if (assigns(id) && !isAssigned) {
            seats.forEach((other, one) -> one.assign(shares.getOrDefault(other, ByteString.EMPTY)));
            isAssigned = true;
            unstored = Optional.of(generation());
        }
        return response;
    }

    private SyncGroupResponseData share(Seat seat) {
        return new SyncGroupResponseData()
                .setProtocolType(protocolType)
                .setProtocolName(protocol)
                .setAssignment(seat.member.getAssignment().toByteArray());
    }

    /// Returns the generation to store, if any. The caller reports the outcome to [#stored].
    Optional<Generation> takeUnstored() {
        Optional<Generation> taken = unstored;
        unstored = Optional.empty();
        return taken;
    }

    /// Reports whether the generation `number` was stored. If not, the group rebalances again.
    void stored(int number, boolean isStored, long now) {
        if (state != State.COMPLETING || number != generation) {
            return;
        }
        hearThoseThatSync(now);
        if (!isStored) {
            rebalance(now);
            return;
        }
        state = State.STABLE;
        for (Seat seat : seats.values()) {
            if (seat.syncing != null) {
                seat.syncing.complete(share(seat));
                seat.syncing = null;
            }
        }
    }

    /// Records a heartbeat of the member `id` in the generation `in`. During a rebalance the
    /// heartbeat is rejected, which tells the member to rejoin.
    void heartbeat(String id, int in, long now) {
        hear(id, in, now);
        if (state == State.PREPARING) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
    }

    /// Notes that the member `id` is alive, provided that it is `in` the current generation.
    void hear(String id, int in, long now) {
        Seat seat = seat(id);
        if (in != generation) {
            throw Errors.ILLEGAL_GENERATION.exception();
        }
        seat.heard = now;
    }

    /// Rejects an offset commit unless it comes from a current member, or the group is empty.
    /// Members commit before they rejoin, so the first phase of a rebalance still allows commits.
    void requireMayCommit(String id, int in, long now) {
        if (in >= 0 || state != State.EMPTY) {
            hear(id, in, now);
        }
        if (state == State.COMPLETING) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
    }

    /// Removes the member `id`. Others may leave with it, so the rebalance ends only at a [#tick].
    void leave(String id, long now) {
        if (invited.remove(id) == null) {
            seat(id).refuse(Errors.UNKNOWN_MEMBER_ID);
            seats.remove(id);
            gatheredAt = seats.isEmpty() ? now : gatheredAt;
            rebalance(now);
        }
    }

    /// The epoch that the partition `id` had when the members last read their committed offsets.
    int logEpoch(long id) {
        return logEpochs.getOrDefault(id, 0);
    }

    /// The subscriptions of all members.
    List<ByteString> subscriptions() {
        return seats.values().stream().flatMap(seat -> seat.protocols.values().stream()).toList();
    }

    /// Makes the members return to their committed offsets. An eager rebalance does that.
    /// Cooperative members would keep their positions, so they are removed and must rejoin.
    void rewind(long now) {
        if (!isEager()) {
            seats.values().forEach(seat -> seat.refuse(Errors.UNKNOWN_MEMBER_ID));
            seats.clear();
        }
        rebalance(now);
        tick(now);
    }

    boolean isEager() {
        return EAGER.contains(protocol);
    }

    /// Tells all waiting members to find the new coordinator.
    void resign() {
        seats.values().forEach(seat -> seat.refuse(Errors.NOT_COORDINATOR));
    }

    Collection<Seat> seats() {
        return Collections.unmodifiableCollection(seats.values());
    }

    State state() {
        return state;
    }

    /// The current generation with its members.
    Generation generation() {
        return Generation.newBuilder()
                .setNumber(generation)
                .setProtocolType(protocolType)
                .setProtocol(protocol)
                .putAllLogEpochs(logEpochs)
                .addAllMembers(seats.values().stream().map(seat -> seat.member).toList())
                .build();
    }

    /// Whether the group has no members and no reserved member ids.
    boolean isUnused() {
        return state == State.EMPTY && invited.isEmpty();
    }

    /// An estimate of the group's memory use.
    long bytes() {
        return Seat.BYTES * (1L + invited.size())
                + protocolType.length()
                + protocol.length()
                + seats.values().stream().mapToLong(Seat::bytes).sum();
    }
}
