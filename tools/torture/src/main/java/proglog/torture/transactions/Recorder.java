package proglog.torture.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Collects the [TransactionHistory] while the clients run. For many threads.
final class Recorder {

    private final Harness harness;

    // All are guarded by this.
    private final List<Incarnation> producers = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<String, List<Seen>> readers = new HashMap<>();
    private final List<Seen> consumed = new ArrayList<>();
    private final List<OffsetSample> samples = new ArrayList<>();
    private long next;

    Recorder(Harness harness) {
        this.harness = harness;
    }

    Harness harness() {
        return harness;
    }

    /// The number for a new transaction.
    synchronized long nextNumber() {
        return next++;
    }

    /// A producer's `initTransactions` has just returned.
    synchronized Incarnation initialized(String transactionalId) {
        Incarnation producer = new Incarnation(transactionalId, harness.now());
        producers.add(producer);
        harness.note(transactionalId + " is initialized");
        return producer;
    }

    synchronized void ended(Transaction transaction) {
        transactions.add(transaction);
        harness.note("%s wrote %s".formatted(transaction, transaction.writes()));
        harness.count("transactions " + transaction.outcome().name().toLowerCase(Locale.ROOT));
    }

    /// The transactions that have ended.
    synchronized List<Transaction> transactions() {
        return List.copyOf(transactions);
    }

    synchronized boolean hasResults() {
        return transactions.stream()
                .filter(transaction -> transaction.outcome() == Transaction.Outcome.COMMITTED)
                .flatMap(transaction -> transaction.writes().stream())
                .anyMatch(write -> write.origin().isPresent());
    }

    synchronized void read(String reader, Seen seen) {
        readers.computeIfAbsent(reader, _ -> new ArrayList<>()).add(seen);
        harness.count("records that readers with read_committed got");
    }

    synchronized void consumed(Seen seen) {
        consumed.add(seen);
    }

    synchronized void sampled(OffsetSample sample) {
        samples.add(sample);
    }

    /// Notes an error after which `client` goes on.
    void failed(String client, Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        harness.note("%s: %s".formatted(client, cause));
        harness.count("errors of transactional clients: " + cause.getClass().getSimpleName());
    }

    synchronized TransactionHistory history(Optional<TransactionHistory.End> end) {
        Map<String, List<Seen>> got = new TreeMap<>();
        readers.forEach((reader, seen) -> got.put(reader, List.copyOf(seen)));
        return new TransactionHistory(
                List.copyOf(producers),
                List.copyOf(transactions),
                got,
                List.copyOf(consumed),
                List.copyOf(samples),
                harness.workingPeriods(),
                end);
    }
}
