/// What all handlers share: the encoding of messages, the versions, the errors, the limits and the
/// caller's permissions. Start with [Wire], which decodes a [Request] and encodes its response on
/// its caller's thread. [RequestKind] tells the network how to treat a request.
///
/// **Versions and errors.** [ServedVersions] lists the requests. [KafkaErrors] turns our failures
/// into Kafka's error codes, and [ErrorCodes] holds each response to the codes that Kafka returns
/// for its request.
///
/// **Permissions.** Any thread may ask the [Caller] for a row of the table of permissions, which is
/// `Need` in `proglog.topics.access`. [Reauthorization] repeats that check before a change of the
/// catalogue, and [Denial] audits a denied request.
///
/// **Invariants.**
///
/// - Only Kafka's generated classes know the layout of a message, and no request can make them
///   allocate more than the [Limits] allow.
/// - Kafka's clients obey the same ACL as gRPC's clients. Only on a plaintext port may a client do
///   everything.
@NullMarked
package proglog.kafka.protocol;

import org.jspecify.annotations.NullMarked;
