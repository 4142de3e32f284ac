package proglog.torture.transactions;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/// One record that a transaction sends. Immutable.
///
/// @param partition where it goes
/// @param origin the input of which it is the result, if a group sends it
/// @param offset the offset that the node has acknowledged, if any
record Write(TopicPartition partition, Optional<Origin> origin, OptionalLong offset) {

    /// An input, and the group that has transformed it. Immutable.
    record Origin(String group, WriteId input) {}

    static Write input(TopicPartition partition) {
        return new Write(partition, Optional.empty(), OptionalLong.empty());
    }

    static Write result(TopicPartition partition, String group, WriteId input) {
        return new Write(partition, Optional.of(new Origin(group, input)), OptionalLong.empty());
    }

    Write acknowledgedAt(long acknowledged) {
        return new Write(partition, origin, OptionalLong.of(acknowledged));
    }

    @Override
    public String toString() {
        return partition
                + (offset.isPresent() ? "@" + offset.getAsLong() : "")
                + origin.map(from -> " from " + from.input()).orElse("");
    }
}
