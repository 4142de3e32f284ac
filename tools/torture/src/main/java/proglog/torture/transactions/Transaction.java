package proglog.torture.transactions;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// What a producer did in one transaction, and what the producer was told. Immutable.
///
/// @param number unique in the run
/// @param writes the records that the producer sent, by their index
/// @param commitCalled when the producer asked for the commit, if it did
record Transaction(
        long number,
        Incarnation producer,
        List<Write> writes,
        OptionalLong commitCalled,
        Outcome outcome) {

    /// What the producer knows of a transaction's end.
    enum Outcome {
        /// The commit was acknowledged.
        COMMITTED,
        /// The producer never asked for a commit, or its abort was acknowledged.
        ABORTED,
        /// The producer asked for a commit, and neither that nor an abort was acknowledged.
        UNKNOWN
    }

    Transaction {
        writes = List.copyOf(writes);
    }

    /// Its write at `index`, if it has so many.
    Optional<Write> write(int index) {
        return index < writes.size() ? Optional.of(writes.get(index)) : Optional.empty();
    }

    @Override
    public String toString() {
        return "transaction %s of %s (%s)".formatted(number, producer.transactionalId(), outcome);
    }
}
