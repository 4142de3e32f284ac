package proglog.oracle;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import proglog.oracle.TransactionSide.Sender;

/// Commits a group's offsets inside and outside of transactions. For one thread only.
final class TransactionalCommits {

    private final TransactionStory played;
    private final Story story;
    private final Dice dice;
    private final Map<Integer, String> pendingOffsets = new HashMap<>(); // ids by partition
    private boolean hasMember;

    TransactionalCommits(TransactionStory played, Story story) {
        this.played = played;
        this.story = story;
        this.dice = story.dice;
    }

    /// Notes that `id` has no undecided transaction.
    void ended(String id) {
        pendingOffsets.values().removeIf(id::equals);
    }

    void commitOffset() {
        Sender sender = played.sender();
        boolean isAdded = played.isPresent(sender) && played.isOngoing();
        if (!played.bumps()) {
            int version = story.version(ApiKeys.ADD_OFFSETS_TO_TXN);
            isAdded =
                    !dice.oneIn(5)
                            && played.change(
                                    "AddOffsetsToTxn",
                                    sender,
                                    version,
                                    "",
                                    side -> side.addOffsets(sender, version));
        }
        int version = played.version(ApiKeys.TXN_OFFSET_COMMIT, 5);
        boolean mayFail = isAdded || !story.differences.include("offsets in a transaction");
        String as =
                version < 3 || !hasMember
                        ? "none"
                        : mayFail
                                ? dice.of("none", "member", "member", "stale", "lost", "stranger")
                                : dice.of("none", "member");
        int partition = mayFail && as.equals("none") && dice.oneIn(6) ? 7 : dice.below(2);
        int offset = played.nextValue();
        if (mayCommit(partition, played.id())
                && played.change(
                        "TxnOffsetCommit as " + as,
                        sender,
                        version,
                        partition + ": " + offset,
                        side -> side.group().commitOffset(sender, as, partition, offset, version),
                        outcome -> TransactionStory.abortable(outcome, version >= 4))) {
            pendingOffsets.put(partition, played.id());
        }
    }

    private boolean mayCommit(int partition, String committer) {
        return pendingOffsets.getOrDefault(partition, committer).equals(committer)
                || !story.differences.include("offsets in a transaction");
    }

    void commitPlainly() {
        int partition = dice.below(2);
        int offset = played.nextValue();
        if (mayCommit(partition, "")) {
            played.change(
                    "OffsetCommit",
                    played.sender(),
                    8,
                    partition + ": " + offset,
                    side -> side.group().commitPlainly(partition, offset));
        }
    }

    void join() {
        hasMember = true;
        boolean syncs = !dice.oneIn(3);
        played.change(
                "JoinGroup",
                played.sender(),
                3,
                syncs ? "and sync" : "",
                side -> side.group().join(syncs));
    }
}
