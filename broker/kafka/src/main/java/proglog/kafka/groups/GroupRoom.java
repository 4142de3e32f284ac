package proglog.kafka.groups;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.kafka.protocol.Limits;
import proglog.limits.LogThrottle;
import proglog.text.VisibleText;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Group;
import proglog.topics.v1.Roster;

/// Shares the coordinator's memory among the principals of the groups. The lock of the
/// [Coordinator] guards it.
///
/// The [Holdings] reject, with an error that clients retry, and [GroupEviction] frees stored
/// groups. Members and commits have separate limits: an abandoned group takes no room from members,
/// and replacing a commit takes no room at all.
public final class GroupRoom {

    private static final Logger logger = LoggerFactory.getLogger(GroupRoom.class);

    // A response has no room for the reason of a rejection.
    private final LogThrottle rejections = LogThrottle.oncePer(Duration.ofMinutes(1), logger::warn);
    private final Map<String, Holder> holders = new HashMap<>(); // of the groups in use
    private final AtomicBoolean hasDemand = new AtomicBoolean();

    /// Counts the members of the group `name` for `principal`, one of whose consumers joins it.
    void joins(String name, String principal) {
        holders.put(name, Holder.of(principal, name));
    }

    /// Whom the members of the group `name` count for. The group is stored with that holder's key.
    Holder holder(GroupStore store, String name) {
        return holders.computeIfAbsent(name, _ -> Holder.of(storedKey(store, name), name));
    }

    private static int storedKey(GroupStore store, String name) {
        Group none = Group.getDefaultInstance();
        return store.roster(name)
                .map(Roster::getHolder)
                .orElseGet(
                        () -> store.groups().getOrDefault(name, none).getGeneration().getHolder());
    }

    /// Drops what it knows of the groups that are no longer `inUse`.
    void retain(Predicate<String> inUse) {
        holders.keySet().removeIf(inUse.negate());
    }

    /// The used fraction of each limit at which the first requests are rejected, by its name.
    public static Map<String, Double> usage(Coordinator.Term led) {
        long largest =
                members(led).entrySet().stream()
                        .mapToLong(one ->
                                one.getValue() + led.stored(one.getKey()).getSerializedSize())
                        .reduce(0, Math::max);
        return Map.of(
                "all_groups", led.store().holdings().usage(Limits.GROUPS_BYTES),
                "group_members", led.room().holdingsOfMembers(led).usage(Limits.MEMBERS_BYTES),
                "one_group", (double) largest / Limits.GROUP_BYTES);
    }

    private static Map<String, Long> members(Coordinator.Term led) {
        Map<String, Long> bytes = new HashMap<>();
        led.inUse().forEach((name, group) -> bytes.put(name, group.bytes()));
        led.epochGroups().inUse().forEach((name, group) -> bytes.put(name, group.bytes()));
        return bytes;
    }

    private Holdings holdingsOfMembers(Coordinator.Term led) {
        Holdings all = new Holdings();
        members(led).forEach((name, bytes) -> all.add(holder(led.store(), name), bytes));
        return all;
    }

    /// Rejects the request unless the members of the group `name` may use `bytes` more.
    void requireForMembers(Coordinator.Term led, String name, long bytes, boolean isOfAMember) {
        Group stored = led.stored(name);
        long own =
                led.findEpochGroup(name)
                        .map(EpochGroup::bytes)
                        .or(() ->
                                Optional.ofNullable(led.inUse().get(name))
                                        .map(ConsumerGroup::bytes))
                        .orElse(0L);
        requireOwn(
                name,
                own + stored.getSerializedSize() + bytes,
                isOfAMember,
                Errors.GROUP_MAX_SIZE_REACHED);
        Holder holder = holder(led.store(), name);
        long all =
                led.inUse().values().stream().mapToLong(ConsumerGroup::bytes).sum()
                        + led.epochGroups().bytes();
        if (!Holdings.admitsAll(Limits.MEMBERS_BYTES, all + bytes)) {
            Claim claim = isOfAMember || stored.getCommitsCount() > 0 ? Claim.RUNNING : Claim.NEW;
            reject(
                    holdingsOfMembers(led).obstacle(Limits.MEMBERS_BYTES, holder, bytes, claim),
                    "the members of consumer groups, so a member of '%s' must wait until others"
                                    .formatted(VisibleText.line(name))
                            + " leave or their sessions end");
        }
        if (!isOfAMember && !led.store().groups().containsKey(name)) {
            requireStored(led.store(), holder, name, 0, Claim.NEW);
        }
    }

    /// Lets the request wait unless the group `name` of `holder` may store `growth` more bytes.
    void requireStored(GroupStore store, Holder holder, String name, long growth, Claim claim) {
        hasDemand.set(true);
        reject(
                store.holdings().obstacle(Limits.GROUPS_BYTES, holder, growth, claim),
                ("consumer groups, so '%s' must wait until others have been idle for a minute and"
                                + " are evicted: reuse a group.id, or delete abandoned groups")
                        .formatted(VisibleText.line(name)));
    }

    /// Whether a request has asked for room among the stored groups since the last call. It needs
    /// no lock.
    boolean takeDemand() {
        return hasDemand.getAndSet(false);
    }

    private void reject(Optional<String> obstacle, String rest) {
        if (obstacle.isPresent()) {
            throw rejection(
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    obstacle.get() + " of the memory for " + rest);
        }
    }

    /// Fails with `error` unless the group `name` may have `bytes`. Its members get twice the room.
    void requireOwn(String name, long bytes, boolean isOfAMember, Errors error) {
        long limit = (isOfAMember ? 2 : 1) * Limits.GROUP_BYTES;
        if (bytes > limit) {
            throw rejection(
                    error,
                    ("the consumer group '%s' is limited to %s bytes: give it fewer members,"
                                    + " smaller subscriptions or less metadata")
                            .formatted(VisibleText.line(name), limit));
        }
    }

    private ApiException rejection(Errors error, String reason) {
        rejections.log(reason);
        return error.exception(reason);
    }
}
