/// What keeps one client from exhausting a server. These classes know no protocol, so the servers
/// of several chapters share them.
///
/// - [ConnectionSlots] limits the connections of a port. At the limit a new connection replaces an
///   idle one, so idle connections cannot lock new clients out.
/// - [RequestMemory] limits the heap that all requests use together. It keeps a part for small
///   requests, and cuts off stalled clients before it rejects a request.
/// - [LogThrottle] limits the lines that clients can cause in the server log.
///
/// Each server chooses its own numbers, and `docs/reference/limits.md` lists those of a node.
@NullMarked
package proglog.limits;

import org.jspecify.annotations.NullMarked;
