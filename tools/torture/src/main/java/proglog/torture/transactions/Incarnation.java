package proglog.torture.transactions;

/// One producer with a transactional id. A later one with the same id fences it. Immutable.
///
/// @param initialized when its `initTransactions` returned
record Incarnation(String transactionalId, long initialized) {

    /// Whether this producer had fenced `other` before `time`.
    boolean hadFenced(Incarnation other, long time) {
        return transactionalId.equals(other.transactionalId)
                && other.initialized < initialized
                && initialized < time;
    }
}
