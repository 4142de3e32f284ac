package proglog.topics.transactions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.text.VisibleText;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.catalogue.RejectionReason;
import proglog.topics.v1.TransactionState;

/// Shares the coordinator's memory among the principals of transactional ids. Thread-safe.
///
/// Finished ids and unfinished transactions each have their own `Holdings`, so neither crowds out
/// the other. Eviction frees the first, and the ends of transactions free the second.
public final class TransactionRoom {

    /// The memory for finished ids, and again for unfinished transactions.
    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 12;

    private static final Logger logger = LoggerFactory.getLogger(TransactionRoom.class);
    private static final int MAX_TRANSACTION_BYTES = 1 << 20;
    private static final Duration WARNINGS = Duration.ofMinutes(1);

    private final TransactionStore store;
    private final long maxBytes;
    private volatile Deadline quiet = Deadline.after(Duration.ZERO); // a race warns twice

    TransactionRoom(TransactionStore store, long maxBytes) {
        this.store = store;
        this.maxBytes = maxBytes;
    }

    /// Lets the new id `next` wait, with an error that clients retry, until eviction makes room.
    void requireForId(TransactionState next) {
        Holder holder = TransactionStore.holder(next);
        Optional<String> obstacle =
                store.finishedHoldings()
                        .obstacle(maxBytes, holder, TransactionStore.bytes(next), Claim.NEW);
        if (obstacle.isEmpty()) {
            return;
        }
        String reason =
                obstacle.get()
                        + " of the memory for transactional ids, and a new one waits until others"
                        + " have been idle for a minute, or for their transaction.timeout.ms after"
                        + " a commit: reuse ids, lower that timeout, or raise -Xmx";
        if (quiet.hasPassed()) {
            quiet = Deadline.after(WARNINGS);
            logger.warn("{}", reason);
        }
        throw RejectionReason.COORDINATOR_LOAD_IN_PROGRESS.exception(reason);
    }

    /// Rejects the ongoing transaction `next`, whose id had the state `before`, unless it fits.
    void requireFor(TransactionState before, TransactionState next) {
        if (next.getSerializedSize() > MAX_TRANSACTION_BYTES) {
            throw RejectionReason.POLICY_VIOLATION.exception(
                    "the partitions and offsets of a transaction are limited to %s bytes: commit more often"
                            .formatted(MAX_TRANSACTION_BYTES));
        }
        boolean isRunning = Transaction.isOngoing(before);
        Optional<String> obstacle =
                store.unfinishedHoldings()
                        .obstacle(
                                maxBytes,
                                TransactionStore.holder(next),
                                TransactionStore.bytes(next)
                                        - (isRunning ? TransactionStore.bytes(before) : 0),
                                isRunning ? Claim.RUNNING : Claim.NEW);
        if (obstacle.isPresent()) {
            throw RejectionReason.POLICY_VIOLATION.exception(
                    obstacle.get()
                            + " of the memory for open transactions: commit more often, abort some"
                            + " with kafka-transactions, or raise -Xmx");
        }
    }

    /// Whether it is time to evict. That is before a share is full, so that a new id need not wait.
    boolean isCrowded() {
        return store.finishedHoldings().payer(maxBytes).isPresent();
    }

    /// The ids to evict now, of those that `mayGo`, which begin with the one to go first.
    List<TransactionState> surplus(List<TransactionState> mayGo) {
        return store.finishedHoldings()
                .surplus(maxBytes, mayGo, TransactionStore::holder, TransactionStore::bytes);
    }

    /// Tells the operator who has lost `ids`.
    void evicted(List<TransactionState> ids) {
        String principal = ids.getFirst().getPrincipal();
        logger.info(
                "evicted {} idle transactional ids such as '{}', because {} holds the most",
                ids.size(),
                VisibleText.brief(ids.getFirst().getId()),
                principal.isEmpty()
                        ? "what earlier versions have stored"
                        : "the principal '%s'".formatted(VisibleText.brief(principal)));
    }
}
