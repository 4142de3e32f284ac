package proglog.kafka;

/// The requests of one kind that a client has sent, and that got the same error. Immutable.
///
/// @param topic what the error was about; empty if that was no topic
/// @param lastMillis the time of the latest one, in milliseconds since 1970
public record RejectedRequests(
        String clientId, String request, String topic, String error, long count, long lastMillis) {

    /// These requests and `more` of the same kind.
    public RejectedRequests plus(RejectedRequests more) {
        return new RejectedRequests(
                clientId,
                request,
                topic,
                error,
                count + more.count,
                Math.max(lastMillis, more.lastMillis));
    }

    /// What requests of the same kind have in common.
    public Object kind() {
        return new RejectedRequests(clientId, request, topic, error, 0, 0);
    }
}
