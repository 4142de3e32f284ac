/// The programs of chapter 4, and what the commands of the later chapters share. [Main] serves
/// chapter 3's log over gRPC, and [LogClient] is its client; start with these two.
///
/// **The client.** [ProduceCommand], [ConsumeCommand], [OffsetsCommand] and [HealthCommand] call a
/// [LogConnection]: one server here, and a cluster in chapter 10. [LineReader] splits the input,
/// and [RecordPrinter] prints records, as they are, by a [RecordTemplate] or as [RecordJson].
///
/// **Arguments.** [TimeSpan], [PastTime] and [LogPlace] read a length of time, a time and a place
/// in a log.
///
/// **Invariant.** Input and output are bytes ([Terminal]), because a record's value need not be
/// text.
@NullMarked
package proglog.grpc.cli;

import org.jspecify.annotations.NullMarked;
