package proglog.torture.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.transactions.Transaction.Outcome;

/// Finds the broken promises in a history of transactions. A transaction with an unknown outcome
/// may be committed or not, but must be so for all its writes and all readers. Has no clock, thread
/// or socket. For one thread only.
final class TransactionChecker {

    private final TransactionHistory history;
    private final Map<Long, Transaction> transactions = new HashMap<>();
    private final Map<String, List<Incarnation>> producers;
    private final List<Promise.Broken> found = new ArrayList<>();

    private TransactionChecker(TransactionHistory history) {
        this.history = history;
        this.producers =
                history.producers().stream()
                        .collect(Collectors.groupingBy(Incarnation::transactionalId));
        history.transactions().forEach(one -> transactions.put(one.number(), one));
    }

    static List<Promise.Broken> check(TransactionHistory history) {
        TransactionChecker checker = new TransactionChecker(history);
        checker.checkReads();
        checker.checkFencedCommits();
        history.end().ifPresent(checker::checkEnd);
        checker.found.addAll(StableOffsets.check(history.samples(), history.working()));
        return checker.found.stream().distinct().toList();
    }

    private void checkReads() {
        Stream.of(
                        history.readers().values().stream().flatMap(List::stream),
                        history.consumed().stream(),
                        history.end().stream().flatMap(end -> end.written().stream()))
                .flatMap(reads -> reads)
                .forEach(this::checkRead);
    }

    private void checkRead(Seen seen) {
        Transaction transaction = transactions.get(seen.id().transaction());
        if (transaction == null
                || write(seen.id())
                        .filter(it -> it.partition().equals(seen.partition()))
                        .isEmpty()) {
            found.add(Promise.SENT_ONCE.broken("no producer has sent " + seen));
        } else if (isFenced(transaction)) {
            found.add(Promise.FENCING.broken("%s of %s was read".formatted(seen, transaction)));
        } else if (transaction.outcome() == Outcome.ABORTED) {
            found.add(
                    Promise.NO_ABORTED_READ.broken(
                            "%s of %s was read".formatted(seen, transaction)));
        } else if (seen.time() < transaction.commitCalled().orElseThrow()) {
            found.add(
                    Promise.NO_ABORTED_READ.broken(
                            "%s was read before the commit of %s".formatted(seen, transaction)));
        }
    }

    private Optional<Write> write(WriteId id) {
        return Optional.ofNullable(transactions.get(id.transaction()))
                .flatMap(transaction -> transaction.write(id.index()));
    }

    // A commit that races with the successor's start may win.
    private boolean isFenced(Transaction transaction) {
        Incarnation own = transaction.producer();
        return transaction.commitCalled().stream()
                .anyMatch(time ->
                        producers.getOrDefault(own.transactionalId(), List.of()).stream()
                                .anyMatch(other -> other.hadFenced(own, time)));
    }

    private void checkFencedCommits() {
        for (Transaction transaction : history.transactions()) {
            if (transaction.outcome() == Outcome.COMMITTED && isFenced(transaction)) {
                found.add(
                        Promise.FENCING.broken(
                                transaction + " was acknowledged after a successor had started"));
            }
        }
    }

    private void checkEnd(TransactionHistory.End end) {
        Map<WriteId, Seen> stored = new HashMap<>();
        for (Seen seen : end.written()) {
            Seen first = stored.putIfAbsent(seen.id(), seen);
            if (first != null) {
                found.add(Promise.SENT_ONCE.broken("%s repeats %s".formatted(seen, first)));
            }
        }
        history.transactions().forEach(transaction -> checkWhole(transaction, stored));
        Map<TopicPartition, List<Seen>> log = byPartition(end.written());
        history.readers().forEach((reader, got) -> checkReader(reader, got, log));
        history.consumed().stream()
                .filter(seen -> !stored.containsKey(seen.id()))
                .map(seen -> "a group got %s, which the final log lacks".formatted(seen))
                .forEach(evidence -> found.add(Promise.SAME_RECORDS.broken(evidence)));
        found.addAll(Results.check(end, this::write));
    }

    private void checkWhole(Transaction transaction, Map<WriteId, Seen> stored) {
        List<WriteId> ids =
                IntStream.range(0, transaction.writes().size())
                        .mapToObj(index -> new WriteId(transaction.number(), index))
                        .toList();
        List<Write> missing =
                ids.stream()
                        .filter(id -> !stored.containsKey(id))
                        .map(id -> transaction.writes().get(id.index()))
                        .toList();
        if (!missing.isEmpty() && missing.size() < ids.size()) {
            found.add(
                    Promise.ATOMICITY.broken(
                            "%s lacks %s of its %s writes: %s"
                                    .formatted(transaction, missing.size(), ids.size(), missing)));
        }
        if (!missing.isEmpty() && transaction.outcome() == Outcome.COMMITTED) {
            found.add(Promise.DURABILITY.broken("%s lacks %s".formatted(transaction, missing)));
        }
        for (WriteId id : ids) {
            Seen seen = stored.get(id);
            Write write = transaction.writes().get(id.index());
            if (seen != null && write.offset().orElse(seen.offset()) != seen.offset()) {
                found.add(
                        Promise.DURABILITY.broken(
                                "%s was acknowledged as %s".formatted(seen, write)));
            }
        }
    }

    // What a reader got from a partition must be a prefix of that partition's final log.
    private void checkReader(String reader, List<Seen> got, Map<TopicPartition, List<Seen>> log) {
        byPartition(got)
                .forEach((partition, own) ->
                        difference(own, log.getOrDefault(partition, List.of()))
                                .map(what -> Promise.SAME_RECORDS.broken(reader + " " + what))
                                .ifPresent(found::add));
    }

    private static Optional<String> difference(List<Seen> got, List<Seen> log) {
        for (int i = 0; i < got.size(); i++) {
            Seen seen = got.get(i);
            if (i == log.size()) {
                return Optional.of("got %s, which the final log lacks".formatted(seen));
            }
            if (seen.offset() != log.get(i).offset() || !seen.id().equals(log.get(i).id())) {
                return Optional.of("got %s in place of %s".formatted(seen, log.get(i)));
            }
        }
        return Optional.empty();
    }

    private static Map<TopicPartition, List<Seen>> byPartition(List<Seen> records) {
        return records.stream().collect(Collectors.groupingBy(Seen::partition));
    }
}
