package proglog.torture;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import proglog.LogRecord;

/// The complete log of one node at the end of the run. Immutable.
///
/// @param node the node's name
/// @param entries all records from offset 0 on; those that retention deleted, as readers got them
record FinalLog(String node, List<Entry> entries) {

    FinalLog {
        entries = List.copyOf(entries);
    }

    /// A record.
    ///
    /// @param id the id of its value, if a writer sent it
    /// @param appendedAt its append time
    record Entry(Optional<ValueId> id, Instant appendedAt) {

        static Entry of(LogRecord record) {
            return new Entry(ValueId.of(record.value()), record.appendedAt());
        }

        @Override
        public String toString() {
            return id.map(ValueId::toString).orElse("an unknown value") + " of " + appendedAt;
        }
    }

    /// Whether the value `id` is at `offset`.
    boolean has(ValueId id, long offset) {
        return offset >= 0
                && offset < entries.size()
                && entries.get((int) offset).id().equals(Optional.of(id));
    }

    /// Describes the record at `offset`.
    String at(long offset) {
        if (offset < 0 || offset >= entries.size()) {
            return "nothing";
        }
        return entries.get((int) offset)
                .id()
                .map(ValueId::toString)
                .orElse("a value that no writer sent, or no reader got before it was deleted");
    }
}
