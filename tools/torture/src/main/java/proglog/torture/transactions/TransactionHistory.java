package proglog.torture.transactions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// Everything that the checker examines. Immutable.
///
/// @param producers all producers that were initialized
/// @param transactions all transactions that were begun
/// @param readers what each reader got; a reader follows partitions from their beginning
/// @param consumed what the groups got, with repetitions after aborts and rebalances
/// @param samples in the order of their times, for each partition
/// @param working when every partition and the coordinator were able to work
/// @param end missing if the topics could not be read to their ends
record TransactionHistory(
        List<Incarnation> producers,
        List<Transaction> transactions,
        Map<String, List<Seen>> readers,
        List<Seen> consumed,
        List<OffsetSample> samples,
        List<Harness.Period> working,
        Optional<End> end) {

    /// The state after all transactions have ended. Immutable.
    ///
    /// @param log the committed records of all partitions
    /// @param offsets the committed offsets of each group; 0 stands for none
    record End(List<Seen> log, Map<String, Map<TopicPartition, Long>> offsets) {

        /// The records of the [Transaction]s: the log without the results of [OtherClient]s.
        List<Seen> written() {
            return log.stream().filter(seen -> Topics.groupOf(seen.partition()).isEmpty()).toList();
        }
    }
}
