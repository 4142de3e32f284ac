/// The listeners, log-ins and connections of Kafka's port. Start with [Connection], which handles
/// the requests of one client on a virtual thread.
///
/// ```text
///   socket ─▶ TLS ─▶ Login ─▶ FrameReader ─▶ Connection ─▶ RequestHandler
///             └─────── event loop ───────┘   └─── a virtual thread ─────┘
/// ```
///
/// **Connections.** [FrameReader] cuts the bytes into requests. A connection handles them in order.
/// A handler may leave steps for later, and [EarlySteps] for work that must not wait for its turn.
/// [MemoryPool] has the rules for memory. Under load the node applies backpressure instead of
/// rejecting requests, because a retry could reorder a client's requests. A stalled client that
/// holds memory for which other clients wait is disconnected ([Transfer]).
///
/// **Listeners.** A node has one or more [KafkaListener]s, which share threads, memory and
/// handlers. [Handshakes] applies their settings for TLS. [Arrival] finds the address of each
/// broker for the listener by which a client came.
///
/// **Log-in.** On a listener with passwords, a [Login] precedes the [FrameReader] until the
/// client's principal is known. [SaslExchange] checks the password against the stored users and the
/// [UsersFile]: a SCRAM proof on the event loop, and a PLAIN password on the threads of [Logins].
///
/// **Invariants.**
///
/// - Responses leave in the order of their requests.
/// - Memory is reserved before it is used, and a connection without memory waits instead of
///   failing.
/// - A client is told only addresses of its own listener. The one exception lets a cluster move
///   from `kafka-port` to `kafka-listeners` one node at a time: a node without `kafka-port` has one
///   listener that stands in for it.
/// - Until a connection has a principal, none of its requests reaches a handler. An unknown user
///   gets the same responses as a wrong password.
@NullMarked
package proglog.kafka.network;

import org.jspecify.annotations.NullMarked;
