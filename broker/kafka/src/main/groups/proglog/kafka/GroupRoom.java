package proglog.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import proglog.VisibleText;
import proglog.consensus.Share;
import proglog.named.GroupStore;

/// Shares the coordinator's memory among the groups. Thread-safe.
///
/// No commit is deleted before it expires, because nothing tells an abandoned group from one whose
/// job runs once a week. Instead each principal has a [Share] of the memory, and each of its
/// families of names a smaller one. So a program that makes up names is the only one to be
/// rejected. Members and commits have separate budgets: an abandoned group takes no room from
/// members, and replacing a commit takes no room at all.
final class GroupRoom {

    private static final long STORED_BYTES = 4 * Limits.GROUPS_BYTES;
    private static final Share OF_A_FAMILY = new Share(2);

    private final Crowding crowding = new Crowding();

    /// What asks for room. A principal first loses what is least likely to belong to a live
    /// application.
    enum Claim {
        METADATA(4, "commits with longer metadata"),
        NEW_WITHOUT_MEMBERS(5, "commits of new groups without members"),
        NEW(6, "commits of new groups"),
        JOIN(7, "new groups"),
        ESTABLISHED(7, "commits for further partitions");

        private final int eighths;
        private final String refused;

        Claim(int eighths, String refused) {
            this.eighths = eighths;
            this.refused = refused;
        }

        /// The claim of a commit.
        static Claim of(boolean hasCommits, boolean isOfAMember, boolean isBulky) {
            if (isBulky) {
                return METADATA;
            }
            if (hasCommits) {
                return ESTABLISHED;
            }
            return isOfAMember ? NEW : NEW_WITHOUT_MEMBERS;
        }
    }

    /// The used fraction of each limit at which the first requests are rejected, by its name.
    static Map<String, Double> usage(Coordinator.Term led) {
        Map<String, Long> members = new HashMap<>();
        led.inUse().forEach((name, group) -> members.put(name, group.bytes()));
        led.epochGroups().inUse().forEach((name, group) -> members.put(name, group.bytes()));
        long all = members.values().stream().reduce(0L, Long::sum);
        members.replaceAll((name, bytes) -> bytes + led.stored(name).getSerializedSize());
        long largest = members.values().stream().reduce(0L, Math::max);
        return Map.of(
                "all_groups",
                        led.store()
                                .usage(
                                        STORED_BYTES,
                                        new Share(Claim.METADATA.eighths),
                                        OF_A_FAMILY),
                "group_members", (double) all / Limits.GROUPS_BYTES,
                "one_group", (double) largest / Limits.GROUP_BYTES);
    }

    /// Fails with `error` unless the group `name` of `committer` may take `growth` more bytes.
    void requireStored(
            GroupStore store, int committer, String name, long growth, Claim claim, Errors error) {
        long all = store.bytes();
        long family = store.bytesOf(committer, name);
        long own = store.bytesOf(committer);
        if (claim != Claim.ESTABLISHED
                && family + growth > OF_A_FAMILY.of(STORED_BYTES, all - family)) {
            String names = VisibleText.line(Share.family(name));
            throw rejection(error, "with names like '%s'".formatted(names), claim);
        }
        if (own + growth > new Share(claim.eighths).of(STORED_BYTES, all - own)) {
            throw rejection(error, "of a principal", claim);
        }
    }

    // The message is the same for each group of a family, so that the server log has it once.
    private ApiException rejection(Errors error, String which, Claim claim) {
        String reason =
                ("the consumer groups %s take their share of the memory, so %s among them are"
                                + " rejected until some expire: reuse a group.id, or delete"
                                + " abandoned groups with kafka-consumer-groups --delete")
                        .formatted(which, claim.refused);
        return crowding.rejection(error, reason);
    }

    /// Fails unless the members of all groups may have `bytes` together. The client retries.
    void requireMembers(long bytes, boolean hasCommits, boolean isOfAMember) {
        long limit = (1 + (hasCommits ? 1 : 0) + (isOfAMember ? 1 : 0)) * Limits.GROUPS_BYTES;
        if (bytes > limit) {
            throw crowding.rejection(
                    Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    ("the members of all consumer groups take %s bytes, so new ones must wait until"
                                    + " others leave or their sessions end")
                            .formatted(limit));
        }
    }

    /// Fails with `error` unless the group `name` may have `bytes`. Its members get twice the room.
    void requireOwn(String name, long bytes, boolean isOfAMember, Errors error) {
        long limit = (isOfAMember ? 2 : 1) * Limits.GROUP_BYTES;
        if (bytes > limit) {
            throw crowding.rejection(
                    error,
                    ("the consumer group '%s' is limited to %s bytes: give it fewer members,"
                                    + " smaller subscriptions or less metadata")
                            .formatted(VisibleText.line(name), limit));
        }
    }
}
