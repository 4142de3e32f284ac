/// Decides Kafka's transactions, and keeps track of them in each partition. Start with
/// [Transaction], which explains the design, and [PartitionTransactions]. Neither has a clock or a
/// thread.
///
/// **On the coordinator,** [TransactionCoordinator] drives the rules of [Transaction], and
/// [TransactionStore] applies the changes. [Deliveries] brings the markers to the partitions.
/// [TransactionRoom] limits the memory, and [IdleIds] deletes idle transactional ids.
///
/// **In a partition,** [Markers] proposes the markers, and [Committed] says what a reader may read.
/// [OpenTransactions], [EndedTransactions] and [MarkerOffsets] are parts of the partition's state.
/// `proglog.topics.Transactions` routes the calls between the coordinator and the partitions.
///
/// **Invariant.** One command in `kafka:groups` decides a transaction. A partition judges each
/// transactional batch when it applies the batch, so a late message can neither reopen a
/// transaction nor end the next one.
@NullMarked
package proglog.topics.transactions;

import org.jspecify.annotations.NullMarked;
