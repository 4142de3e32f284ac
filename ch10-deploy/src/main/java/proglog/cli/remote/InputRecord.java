package proglog.cli.remote;

import java.util.OptionalInt;
import java.util.OptionalLong;
import proglog.Bytes;
import proglog.loadbalance.Message;

/// A line of `produce`: a message, and what a copy keeps besides. Immutable.
///
/// @param partition empty if the key chooses it
/// @param timestampMillis empty for the time of the append
record InputRecord(Message message, OptionalInt partition, OptionalLong timestampMillis) {

    static InputRecord of(Message message) {
        return new InputRecord(message, OptionalInt.empty(), OptionalLong.empty());
    }

    InputRecord with(Message other) {
        return new InputRecord(other, partition, timestampMillis);
    }

    InputRecord withoutPartition() {
        return new InputRecord(message, OptionalInt.empty(), timestampMillis);
    }

    Bytes toEnvelope() {
        return message.toEnvelope(timestampMillis);
    }
}
