package proglog.raft.sim;

import java.nio.ByteBuffer;
import proglog.Bytes;

/// The state of a simulated state machine, which is a log of values. Immutable.
///
/// @param values how many there are
/// @param checksum of all of them, in order
record MachineState(int values, long checksum) {

    static final MachineState EMPTY = new MachineState(0, 0);

    MachineState with(int value) {
        return new MachineState(values + 1, (checksum + value + 1) * 0x9E3779B97F4A7C15L);
    }

    Bytes toBytes() {
        return Bytes.wrap(
                ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                        .putInt(values)
                        .putLong(checksum)
                        .array());
    }

    /// Whether a snapshot holds this state. One without data holds the state before the first
    /// value.
    boolean isIn(Bytes data) {
        return data.isEmpty() ? equals(EMPTY) : data.equals(toBytes());
    }

    static Bytes command(int value) {
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    static boolean isValue(Bytes command) {
        return command.length() == Integer.BYTES;
    }

    static int value(Bytes command) {
        return command.asByteBuffer().getInt();
    }
}
