package proglog.kafka;

import org.apache.kafka.common.protocol.Errors;
import proglog.VisibleText;

/// Shares the coordinator's memory among the groups. Thread-safe.
///
/// No commit is deleted before it expires, so a full coordinator must reject something. It rejects
/// first what is least likely to belong to a live application, and keeps the rest of its memory for
/// the others. Members and commits have separate budgets: an abandoned group takes no room from
/// members, and replacing a commit takes no room at all.
final class GroupRoom {

    private final Crowding crowding = new Crowding();

    /// What asks for room. It gets none when all groups have its multiple of [Limits#GROUPS_BYTES].
    enum Claim {
        NEW_WITH_METADATA(1, "commits of new groups with long metadata"),
        METADATA(2, "commits with longer metadata"),
        NEW_WITHOUT_MEMBERS(2, "commits of new groups without members"),
        NEW(3, "new groups"),
        ESTABLISHED(4, "commits for further partitions");

        private final int multiple;
        private final String refused;

        Claim(int multiple, String refused) {
            this.multiple = multiple;
            this.refused = refused;
        }

        /// The claim of a commit.
        static Claim of(boolean hasCommits, boolean isOfAMember, boolean isBulky) {
            if (hasCommits) {
                return isBulky ? METADATA : ESTABLISHED;
            }
            if (isBulky) {
                return NEW_WITH_METADATA;
            }
            return isOfAMember ? NEW : NEW_WITHOUT_MEMBERS;
        }
    }

    /// Fails with `error` unless the stored groups may have `bytes` together.
    void requireStored(long bytes, Claim claim, Errors error) {
        if (bytes > claim.multiple * Limits.GROUPS_BYTES) {
            throw crowding.rejection(
                    error,
                    ("the consumer groups take %s bytes, so %s are rejected until some expire:"
                         + " delete abandoned groups with kafka-consumer-groups --delete")
                            .formatted(claim.multiple * Limits.GROUPS_BYTES, claim.refused));
        }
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
