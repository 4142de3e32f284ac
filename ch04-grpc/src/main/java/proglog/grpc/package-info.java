/// The log over the network: a gRPC server of any [proglog.CommitLog], and a client that implements
/// the same interface.
///
/// ## Design
///
/// Five classes carry the design. The service is described in `log.proto`.
///
/// 1. [LogService] serves a log. Calls run on virtual threads, and simply block.
/// 2. [ProduceStream] merges the requests that queue up during one append into the next append. So
///    a lone request waits for nothing, and the slower the disk is, the more requests share a sync.
/// 3. [FollowStream] waits first for the client and then for the log, so a slow consumer costs a
///    few batches of memory.
/// 4. [RemoteLog] is the client. It passes the same contract tests as a local log.
/// 5. [Failures] decides what the client knows after a failed append. The log's own failures carry
///    an `ErrorInfo`. Without an `ErrorInfo`, the outcome is unknown if the call was sent, and
///    otherwise nothing is stored.
///
/// ## The classes
///
/// Read those five first. The commands are in the package `cli`, and the other classes are for:
///
/// - **The server.** [LogServer] runs the service. [RequestQueue] and [InFlightAppends] are the two
///   halves of a [ProduceStream].
/// - **The client.** [RemoteCursor] follows a log, and [BatchStream] appends without waiting.
///   [CallProgressTracer] knows whether a call was sent.
/// - **Translation.** [Wire] converts messages. [Statuses] turns a log's failure into a status, and
///   [FailureDetails] turns it back.
/// - **Limits.** [ServerLimits] lists them. [ConnectionLimiter], [CallMemory] and [UnreadResponses]
///   enforce them, and [StreamDrainer] ends the streams of a server that stops.
/// - **A program.** Each later chapter's `Main` extends [ServerCommand], which runs a server until
///   the process is told to stop, and says in one line why one cannot start. [CommandLines] sets up
///   the parser of every command.
///
/// ## What it leaves out
///
/// - The client knows one server and never retries, so its caller must handle an unknown outcome.
///   Chapter 9 retries with a producer sequence.
/// - The client cannot tell a lost request from a lost response. Some appends that reached no
///   server are reported with an unknown outcome, but a stored append is never reported as not
///   stored.
/// - A request with a producer sequence is never merged, because the log deduplicates whole
///   batches. Such a request costs an append of its own.
/// - Every client may do everything, in plaintext. Chapter 5 adds TLS and access control.
@NullMarked
package proglog.grpc;

import org.jspecify.annotations.NullMarked;
