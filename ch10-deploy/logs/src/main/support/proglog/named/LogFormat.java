package proglog.named;

import proglog.consensus.BatchView;

/// The formats of named logs. A node reports the newest that it reads, and no leader writes a
/// format before all nodes read it. Format 0 has only envelopes.
final class LogFormat {

    /// A [KafkaBatch] is stored as it was sent.
    static final int KAFKA_BATCHES = 1;

    /// That of this node.
    static final int OWN = BatchView.readsPacked() ? KAFKA_BATCHES : 0;

    private LogFormat() {}
}
