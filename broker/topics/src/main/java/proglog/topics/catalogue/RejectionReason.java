package proglog.topics.catalogue;

import proglog.grpc.RejectedException;

/// Why the broker rejects a request. Each constant has the name of the error that a Kafka client
/// gets. Nodes send that name to each other, so it must not change.
public enum RejectionReason {
    CONCURRENT_TRANSACTIONS,
    COORDINATOR_LOAD_IN_PROGRESS,
    INVALID_CONFIG,
    INVALID_PRODUCER_EPOCH,
    INVALID_PRODUCER_ID_MAPPING,
    INVALID_RECORD,
    INVALID_REPLICA_ASSIGNMENT,
    INVALID_REQUEST,
    INVALID_TIMESTAMP,
    INVALID_TRANSACTION_TIMEOUT,
    INVALID_TXN_STATE,
    MESSAGE_TOO_LARGE,
    NO_REASSIGNMENT_IN_PROGRESS,
    POLICY_VIOLATION,
    PRODUCER_FENCED,
    UNSUPPORTED_COMPRESSION_TYPE;

    public RejectedException exception(String message) {
        return new RejectedException(name(), message);
    }

    /// Whether this node or another has rejected a request for this reason.
    public boolean caused(IllegalArgumentException failure) {
        return RejectedException.reasonOf(failure).filter(name()::equals).isPresent();
    }
}
