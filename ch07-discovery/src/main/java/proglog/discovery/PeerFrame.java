package proglog.discovery;

import proglog.Bytes;

/// What nodes send each other over mutual TLS.
///
/// ```
/// length (4) | kind (1) | body
///
///   1 hello      version (1) | cluster id | name | address | start id
///   2 refused    reason                                           and the connection ends
///   3 request    id (8) | type | payload (the rest)
///   4 reply      id (8) | payload (the rest)
///   5 failure    id (8)                                           the request could not be answered
///   6 message    type | payload (the rest)                        wants no response
///
/// text: length (2) | UTF-8
/// ```
sealed interface PeerFrame
        permits Hello,
                PeerFrame.Refused,
                PeerFrame.Request,
                PeerFrame.Reply,
                PeerFrame.Failure,
                PeerFrame.Message {

    /// The other end rejects the connection.
    record Refused(String reason) implements PeerFrame {}

    /// Gets a reply or a failure with the same id.
    record Request(long id, String type, Bytes payload) implements PeerFrame {}

    /// Answers a request.
    record Reply(long id, Bytes payload) implements PeerFrame {}

    /// The request could not be answered.
    record Failure(long id) implements PeerFrame {}

    /// Gets no reply.
    record Message(String type, Bytes payload) implements PeerFrame {}
}
