package proglog.torture;

import java.util.Locale;
import java.util.Optional;

/// An operation of a client with its outcome. Immutable. Times are nanoseconds since the start of
/// the run.
sealed interface Operation {

    /// The time of the request.
    long start();

    /// The time of the response.
    long end();

    /// An append of one batch, including all retries.
    ///
    /// @param writer the writer's number
    /// @param number counts the appends of that writer
    /// @param size number of values
    /// @param identified whether it had a producer id and sequence, so that it could be retried
    /// @param attempts number of attempts
    record Append(
            int writer,
            int number,
            int size,
            boolean identified,
            int attempts,
            long start,
            long end,
            Outcome outcome)
            implements Operation {

        /// The id of its value at `index`.
        ValueId id(int index) {
            return new ValueId(writer, number, index);
        }

        @Override
        public String toString() {
            return "append w%s-%s (%s values%s, %s attempts, %s to %s): %s"
                    .formatted(
                            writer,
                            number,
                            size,
                            identified ? ", identified" : "",
                            attempts,
                            seconds(start),
                            seconds(end),
                            outcome);
        }
    }

    /// A linearizable read of one record.
    ///
    /// @param node the node that was asked
    /// @param offset the record's offset
    record Read(String node, long offset, long start, long end, Answer answer)
            implements Operation {

        @Override
        public String toString() {
            return "read %s at %s (%s to %s): %s"
                    .formatted(offset, node, seconds(start), seconds(end), answer);
        }
    }

    /// The outcome of an append.
    sealed interface Outcome {
        /// Acknowledged; with the leader and term, if the response contained them.
        record Acknowledged(long offset, Optional<TermLeader> leader) implements Outcome {}

        /// Unknown: the batch may be stored.
        record Unknown() implements Outcome {}

        /// Rejected: according to the cluster, the batch is not stored.
        record Rejected() implements Outcome {}
    }

    /// The outcome of a read.
    enum Answer {
        /// The record was returned.
        FOUND,
        /// The response was that the record does not exist yet.
        MISSING,
        /// The node's log goes past the record, and retention has deleted it.
        DELETED,
        /// No response in time, or the node was unavailable.
        NONE
    }

    /// The leader of a term.
    record TermLeader(long term, String leader) {}

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
