/// Kafka's protocol in front of the named logs. A node opens a [KafkaPort].
///
/// ## Design
///
/// A topic is *n* named logs, and a partition's leader is that of its log. This module stores
/// nothing itself: what must outlive a node is replicated by `proglog.named`. The classes that
/// Kafka generates from its protocol read and write every message ([Wire]).
///
/// ```text
///   socket ─▶ FrameReader ─▶ Connection ─▶ Apis ─┬▶ ProduceApi, FetchApi, OffsetsApi ─▶ a log
///             event loop     a virtual thread    ├▶ MetadataApi, TopicsApi, ConfigsApi ─▶ catalogue
///                                                └▶ GroupsApi, CommitsApi ─▶ Coordinator
/// ```
///
/// A [Connection] handles its requests in order, and begins an append before the last one is
/// answered. Memory is taken from a [MemoryPool] before it is used, so under load a connection is
/// read more slowly: after a refusal, a producer's retry would overtake its next batch. A client
/// that keeps memory for which others wait is disconnected ([Transfer]).
///
/// A batch is stored and fetched as its producer sent it. [ProducedBatch] validates it once, and
/// [FetchedRecords] copies it into a response. [Envelopes] encodes the records of our own clients,
/// so both kinds of client read all records.
///
/// [ConsumerGroup] is the classic group protocol without a thread, a clock or a disk. The
/// [Coordinator] drives all groups on the node that leads their log, within a [GroupRoom].
///
/// After a recovery, [OffsetsApi] tells consumers where the log was truncated, and the coordinator
/// rebalances the groups that read it.
///
/// ## What it leaves out
///
/// Transactions, compaction, the newer group protocols, static members, SASL, quotas and fetch
/// sessions.
@NullMarked
package proglog.kafka;

import org.jspecify.annotations.NullMarked;
