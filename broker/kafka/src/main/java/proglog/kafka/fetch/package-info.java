/// Serves Fetch, and the requests that look up offsets. Start with [FetchApi], which waits for
/// records on the connection's thread, and decides at which offset a fetch ends.
///
/// [FetchedRecords] copies batches from a `Partition` of the topics until the response is full.
/// [Envelopes] encodes the records of our own clients, so that Kafka's clients read all records.
/// [FetchSession] keeps a consumer's partitions between its requests, so that a fetch neither names
/// nor visits the idle ones. [OffsetsApi] looks up offsets, and after a recovery tells consumers
/// where the partition was truncated. [LeaderHints] tells a consumer or a producer that has come to
/// the wrong node where the leader is.
///
/// **Invariant.** A fetch returns only committed records, and reserves the memory of its response.
@NullMarked
package proglog.kafka.fetch;

import org.jspecify.annotations.NullMarked;
