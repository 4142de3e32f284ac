/// A commit log over HTTP and JSON.
///
/// ## Design
///
/// [LogRoutes] uses the log but no network: it passes a request to [AppendHandler] or
/// [ReadHandler], and turns the log's failures into [StatusCodes]. [HttpServer] uses the network
/// but no log. So each is tested without the other, and later chapters use the server for their
/// admin port. [Main] connects the two.
///
/// Netty reads and writes the sockets. Each request runs on a virtual thread, so a handler may
/// block. The server does not trust its clients: a connection has one request at a time, and sizes,
/// times and memory are limited.
///
/// ## The classes
///
/// Read those above first. The others are for:
///
/// - **Handlers.** A [Handler] turns a [Request] into a [Response], and a [Filter] runs before it.
///   [Json] reads and writes the bodies, and a [BodyStream] is one that is sent piece by piece.
/// - **Limits.** [HttpLimits] lists them. [Connection] handles one request after the other,
///   [Timeouts] ends a client that is too slow, and [BodyMemoryLimiter] reserves memory.
/// - **TLS,** for the admin port of later chapters: [Entrance] and [OptionalTls].
///
/// ## What it leaves out
///
/// - A request appends or reads one record. That costs a round trip for each record, a third more
///   bytes for base64, and a reader at the end has to poll. Chapter 4 has batches and streams.
/// - A request has no producer sequence, so a client that retries may store its record twice. The
///   routes do not authenticate the client. Chapter 5 adds authentication.
@NullMarked
package proglog.http;

import org.jspecify.annotations.NullMarked;
