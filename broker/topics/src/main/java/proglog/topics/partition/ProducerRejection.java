package proglog.topics.partition;

import java.util.Arrays;
import java.util.Optional;
import proglog.topics.catalogue.Rejection;

/// Why a leader rejects a batch with a [Stamp].
public enum ProducerRejection {
    /// The batch before it is not stored.
    GAP("the producer's batch does not follow its last one"),
    /// The same producer has appended with a later epoch.
    OLD_EPOCH("the producer has a later epoch"),
    /// The producer is unknown, and may still retry an earlier batch; see [FirstBatches].
    FORGOTTEN("the log does not remember the producer"),
    /// The batch is transactional, but its transaction is not open in the partition.
    NO_TRANSACTION("the producer has no open transaction in the partition"),
    /// The partition remembers as many aborted transactions as it can.
    TOO_MANY_ABORTS(
            "the partition has a million runs of aborted records: trim or compact the topic, or"
                    + " give it a retention");

    private final String text;

    ProducerRejection(String text) {
        this.text = text;
    }

    /// What an append has failed with, on this node or on the leader.
    public static Optional<ProducerRejection> of(IllegalArgumentException failure) {
        return Arrays.stream(values()).filter(one -> one.rejection().caused(failure)).findAny();
    }

    private Rejection rejection() {
        return new Rejection("PRODUCER_" + name(), text);
    }

    IllegalArgumentException exception() {
        return rejection().exception();
    }
}
