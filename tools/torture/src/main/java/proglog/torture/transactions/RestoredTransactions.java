package proglog.torture.transactions;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.transactions.Transaction.Outcome;

/// Checks that a restored backup is of one moment: each transaction is whole with its offsets or
/// absent, and none is open. For one thread only.
public final class RestoredTransactions {

    private static final int MOST_REPORTED = 3;

    private final List<TopicPartition> partitions;
    private final List<String> groups;
    private final Recorder recorder;
    private final Set<Long> acknowledged;

    /// Must be called before the backup begins.
    RestoredTransactions(List<TopicPartition> partitions, List<String> groups, Recorder recorder) {
        this.partitions = partitions;
        this.groups = groups;
        this.recorder = recorder;
        this.acknowledged =
                recorder.transactions().stream()
                        .filter(one -> one.outcome() == Outcome.COMMITTED)
                        .map(Transaction::number)
                        .collect(Collectors.toSet());
    }

    /// What is wrong with the restored node, which a client with `settings` reaches.
    public Optional<String> compare(Map<String, Object> settings) throws InterruptedException {
        Topics topics = new Topics(settings);
        Optional<Map<TopicPartition, Long>> ends;
        try (OffsetWatch watch = OffsetWatch.connect(topics, recorder)) {
            ends = watch.awaitStable(partitions);
        }
        if (ends.isEmpty()) {
            return Optional.of("a transaction stays open, or a partition has no leader");
        }
        Optional<List<Seen>> log = topics.read(ends.get(), recorder);
        var offsets = topics.offsets(groups, recorder);
        if (log.isEmpty() || offsets.size() < groups.size()) {
            return Optional.of("its committed records or offsets cannot be read");
        }
        var moment = new TransactionHistory.End(log.get(), offsets);
        awaitEnds(moment);
        recorder.harness().count("restored backups whose transactions were compared");
        List<String> found = check(moment, ends.get(), recorder.transactions(), acknowledged);
        return Optional.of(found)
                .filter(all -> !all.isEmpty())
                .map(all ->
                        "it is not of one moment, in %s places: %s"
                                .formatted(
                                        all.size(),
                                        all.stream()
                                                .limit(MOST_REPORTED)
                                                .collect(Collectors.joining("; "))));
    }

    // A producer may still wait for the response to its commit.
    private void awaitEnds(TransactionHistory.End moment) {
        Set<Long> unknown =
                moment.written().stream()
                        .map(seen -> seen.id().transaction())
                        .collect(Collectors.toCollection(HashSet::new));
        var _ =
                recorder.harness()
                        .patience()
                        .begin()
                        .poll(
                                Topics.POLL,
                                () -> {
                                    recorder.transactions()
                                            .forEach(one -> unknown.remove(one.number()));
                                    return unknown.isEmpty();
                                });
    }

    /// @param ends the end offsets of the restored partitions
    /// @param acknowledged the numbers of the transactions that were committed before the backup
    static List<String> check(
            TransactionHistory.End moment,
            Map<TopicPartition, Long> ends,
            List<Transaction> transactions,
            Set<Long> acknowledged) {
        Set<WriteId> unexplained =
                moment.written().stream()
                        .map(Seen::id)
                        .collect(Collectors.toCollection(HashSet::new));
        List<String> found = new ArrayList<>();
        for (Transaction transaction : transactions) {
            int all = transaction.writes().size();
            long stored =
                    IntStream.range(0, all)
                            .filter(index ->
                                    unexplained.remove(new WriteId(transaction.number(), index)))
                            .count();
            boolean isRight =
                    stored == 0
                            ? all == 0 || !acknowledged.contains(transaction.number())
                            : stored == all && transaction.outcome() != Outcome.ABORTED;
            if (!isRight) {
                found.add("%s has %s of its %s writes".formatted(transaction, stored, all));
            }
        }
        unexplained.forEach(id -> found.add("no producer has sent " + id));
        moment.offsets()
                .forEach((group, offsets) ->
                        offsets.forEach((partition, offset) -> {
                            if (offset > ends.getOrDefault(partition, 0L)) {
                                found.add(
                                        "%s has the offset %s beyond the end of %s"
                                                .formatted(group, offset, partition));
                            }
                        }));
        Map<Long, Transaction> byNumber =
                transactions.stream().collect(Collectors.toMap(Transaction::number, one -> one));
        Results.checkMoment(
                        moment,
                        id ->
                                Optional.ofNullable(byNumber.get(id.transaction()))
                                        .flatMap(one -> one.write(id.index())))
                .forEach(broken -> found.add(broken.evidence()));
        return found;
    }
}
