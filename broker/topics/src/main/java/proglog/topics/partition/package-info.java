/// Appends, reads, trims and compacts the records of one replica. Start with [Partition], which
/// runs on its caller's thread. Every append and every read of a client passes through it, so both
/// protocols obey the same rules.
///
/// **Appends and reads.** [ReplicaState] is what a partition replicates beside its records. It
/// applies the entries, and [Admission] checks a proposal by its [BatchHeader]. [PartitionReads]
/// reads them, and [StartOffset] replicates retention. No lock that Raft's applying thread needs is
/// held during a proposal.
///
/// **Batches.** A [KafkaBatch] is a batch on its way into a partition, and [StoredBatch] decodes a
/// Raft entry. Both run on their caller's thread. A batch is validated before it is proposed, in
/// the memory of one record and one pooled window. Followers then read only its header.
///
/// [Lz4Blocks] stands in for `LZ4FrameInputStream` of lz4-java 1.10.2, which allocates two blocks
/// for each batch. The library takes 34 times the CPU time for 1 KiB of JSON (24.6 against 0.73
/// µs), 4.8 times for 16 KiB, and about 1.2 times for 256 KiB. These are medians of seven
/// alternating rounds of a warm loop that decompresses one frame with blocks of 64 KiB, on a shared
/// 2 GHz Xeon with JDK 25.
///
/// **Idempotent producers.** [Sequences] recognizes the retries of Kafka's producers. One thread at
/// a time proposes, and Raft's thread applies. A leader proposes each batch once, and only directly
/// after its predecessor. Only the leader decides, but every replica remembers the batches that it
/// has applied, until they expire or the leader proposes an [Eviction].
///
/// **Compaction.** A [Cleaner] rewrites each replica by itself, so that it keeps the latest record
/// of each key. Its steps run on the node's one `CleanerThread`. [Compaction] is a single run, and
/// [RetainedRecords] joins the result with the Raft log. One rename switches a replica to the
/// result, so a crash leaves the old records or the new ones. The result has no aborted record: a
/// cleaning fails unless the replica knows the outcome of each record that it copies.
///
/// **Isolation.** A [MarkerRecord] ends a transaction, and takes an offset. Our own clients get no
/// marker: [UncommittedLog] shows them all other records, and [CommittedLog] only the committed
/// ones, each on its caller's thread. The last offset of either view is a record, so a client reads
/// it as it reads a compacted partition. [IsolationServices] serves the second to other nodes,
/// under a name of its own. [TransactionReports] says which transaction holds the partition back.
@NullMarked
package proglog.topics.partition;

import org.jspecify.annotations.NullMarked;
