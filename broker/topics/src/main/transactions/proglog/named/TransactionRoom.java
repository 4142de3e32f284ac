package proglog.named;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.named.v1.TransactionState;

/// Shares the coordinator's memory among transactional ids. Thread-safe.
///
/// Finished ids and unfinished transactions each have their own room, so neither crowds out the
/// other. Eviction frees the first, and the ends of transactions free the second.
final class TransactionRoom {

    /// The memory for finished ids, and again for large unfinished transactions.
    static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final Logger logger = LoggerFactory.getLogger(TransactionRoom.class);
    private static final int MAX_TRANSACTION_BYTES = 1 << 20;
    private static final int SMALL_TRANSACTION_BYTES = 4 << 10;
    private static final Duration WARNINGS = Duration.ofMinutes(1);

    private final TransactionStore store;
    private final long maxBytes;
    private volatile Deadline quiet = Deadline.after(Duration.ZERO); // a race warns twice

    TransactionRoom(TransactionStore store, long maxBytes) {
        this.store = store;
        this.maxBytes = maxBytes;
    }

    /// Lets a new id wait, with an error that clients retry, while eviction has not made room.
    void requireForId() {
        if (store.finishedBytes() <= maxBytes) {
            return;
        }
        String reason =
                "transactional ids take a sixteenth of the heap, and a new one waits until others"
                        + " have been idle for a minute, or for their transaction.timeout.ms after"
                        + " a commit: reuse ids, lower that timeout, or raise -Xmx";
        if (quiet.hasPassed()) {
            quiet = Deadline.after(WARNINGS);
            logger.warn(reason);
        }
        throw RejectionReason.COORDINATOR_LOAD_IN_PROGRESS.exception(reason);
    }

    /// Rejects the ongoing transaction `next` if it does not fit. Large ones are rejected first.
    void requireFor(TransactionState next) {
        int bytes = next.getSerializedSize();
        if (bytes > MAX_TRANSACTION_BYTES) {
            throw RejectionReason.POLICY_VIOLATION.exception(
                    "the partitions and offsets of a transaction are limited to %s bytes: commit more often"
                            .formatted(MAX_TRANSACTION_BYTES));
        }
        long limit = bytes > SMALL_TRANSACTION_BYTES ? maxBytes : maxBytes + maxBytes / 2;
        if (store.unfinishedBytes() > limit) {
            throw RejectionReason.POLICY_VIOLATION.exception(
                    "open transactions take %s bytes: commit more often, abort some with kafka-transactions, or raise -Xmx"
                            .formatted(store.unfinishedBytes()));
        }
    }

    /// Whether it is time to evict. That is before the limit, so that a new id need not wait.
    boolean isCrowded() {
        return store.finishedBytes() > maxBytes - maxBytes / 16;
    }

    /// The ids to evict now: of those that `mayGo`, the ones that have been idle longest.
    List<TransactionState> surplus(Predicate<TransactionState> mayGo) {
        if (!isCrowded()) {
            return List.of();
        }
        long excess = store.finishedBytes() - (maxBytes - maxBytes / 8);
        List<TransactionState> chosen = new ArrayList<>();
        var candidates =
                store.all().stream()
                        .filter(mayGo)
                        .sorted(Comparator.comparingLong(TransactionState::getMillis))
                        .iterator();
        while (excess > 0 && candidates.hasNext()) {
            chosen.add(candidates.next());
            excess -= TransactionStore.bytes(chosen.getLast());
        }
        return chosen;
    }
}
