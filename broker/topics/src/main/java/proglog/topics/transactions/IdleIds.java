package proglog.topics.transactions;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.loadbalance.FanOut;
import proglog.text.VisibleText;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.TimeText;
import proglog.topics.v1.TransactionState;

/// Deletes idle transactional ids. Thread-safe.
///
/// @param change applies a rule to an id under its lock, so an id that was used meanwhile stays
/// @param remember stores ids among the [EvictedIds], or throws
record IdleIds(
        TransactionStore store,
        TransactionRoom room,
        Function<TransactionState, Transaction> rules,
        BiConsumer<String, Function<Transaction, TransactionState>> change,
        Consumer<List<String>> remember) {

    private static final Logger logger = LoggerFactory.getLogger(IdleIds.class);
    private static final int AT_ONCE = 64;

    /// Deletes the ids that have expired by the time `reached`, and evicts others if room is short.
    void sweep(AgeClock clock, Instant reached) {
        Function<Transaction, TransactionState> expire = one -> one.at(reached).expire(clock);
        List<TransactionState> due = store.all().stream().filter(deletedBy(expire)).toList();
        try {
            delete(due, expire);
        } finally {
            due.stream()
                    .filter(one -> store.find(one.getId()).getPhase() == Transaction.DEAD)
                    .forEach(IdleIds::logExpiry);
        }
        if (room.isCrowded()) {
            evict(one -> one.at(reached).evict());
        }
    }

    private void evict(Function<Transaction, TransactionState> rule) {
        List<TransactionState> surplus =
                room.surplus(
                        store.all().stream()
                                .filter(deletedBy(rule))
                                .sorted(Comparator.comparingLong(TransactionState::getMillis))
                                .toList());
        if (!surplus.isEmpty()) {
            remember.accept(surplus.stream().map(TransactionState::getId).toList());
            delete(surplus, rule);
            room.evicted(surplus);
        }
    }

    private static void logExpiry(TransactionState expired) {
        logger.info(
                "the transactional id '{}' has expired; its last use was at {}",
                VisibleText.brief(expired.getId()),
                TimeText.of(Instant.ofEpochMilli(expired.getMillis())));
    }

    private Predicate<TransactionState> deletedBy(Function<Transaction, TransactionState> rule) {
        return state -> rule.apply(rules.apply(state)).getPhase() == Transaction.DEAD;
    }

    private void delete(List<TransactionState> ids, Function<Transaction, TransactionState> rule) {
        FanOut.CALLS
                .atMost(AT_ONCE)
                .forEach(
                        ids,
                        one -> {
                            change.accept(one.getId(), rule);
                            return one;
                        },
                        _ -> {});
    }
}
