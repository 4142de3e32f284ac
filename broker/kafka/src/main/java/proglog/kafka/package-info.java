/// Kafka's protocol in front of the topics. A node opens a [KafkaPort].
///
/// ## Design
///
/// Each partition is a Raft group, and that group's leader is the partition's leader. This module
/// stores nothing itself: `proglog.named` replicates all durable state. Kafka's generated message
/// classes decode the requests and encode the responses ([Wire]).
///
/// ```text
///   socket ─▶ FrameReader ─▶ Connection ─▶ Apis ─┬▶ ProduceApi, FetchApi ───▶ Partition
///             event loop     a virtual thread    ├▶ MetadataApi, TopicsApi ─▶ catalogue
///                                                └▶ GroupsApi, CommitsApi ──▶ Coordinator
/// ```
///
/// A [Connection] handles its requests in order, and pipelines appends. Memory is reserved in a
/// [MemoryPool] before it is used. Under load the node applies backpressure instead of rejecting
/// requests, because a retry could reorder a producer's batches. A stalled client that holds memory
/// for which other clients wait is disconnected ([Transfer]).
///
/// A batch is stored and fetched as its producer sent it. [ProducedBatch] validates it once, and
/// [FetchedRecords] copies it into a response. [Envelopes] encodes the records of our own clients,
/// so both kinds of client read all records.
///
/// [ConsumerGroup] implements the classic group protocol without a thread, a clock or a disk, and
/// [EpochGroup] that of KIP-848. The [Coordinator] runs all groups on the node that leads their
/// partition, and [GroupRoom] limits their memory. [AdminApis] serves admin tools.
///
/// After a recovery, [OffsetsApi] tells consumers where the partition was truncated, and the
/// coordinator rebalances the groups that read it.
///
/// A node has one or more [KafkaListener]s, which share threads, memory and handlers. On a listener
/// with passwords, a [Login] precedes the [FrameReader] until the client's principal is known.
///
/// ## What it leaves out
///
/// The port has no share groups or quotas.
@NullMarked
package proglog.kafka;

import org.jspecify.annotations.NullMarked;
