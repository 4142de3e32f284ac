package proglog.named;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// What a node tells another one of its time, in milliseconds since 1970. Immutable.
///
/// ```text
///   | wall: 8 bytes | expected: 8 | further bytes are ignored |
/// ```
///
/// @param wallMillis what its system's clock shows
/// @param expectedMillis the time on which the nodes have last agreed, continued by its monotonic
///   clock; without one, the latest time that the node thinks possible
record ClockReading(long wallMillis, long expectedMillis) {

    static final MethodDescriptor.Marshaller<ClockReading> MARSHALLER =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(ClockReading reading) {
                    return new ByteArrayInputStream(
                            ByteBuffer.allocate(2 * Long.BYTES)
                                    .putLong(reading.wallMillis)
                                    .putLong(reading.expectedMillis)
                                    .array());
                }

                @Override
                public ClockReading parse(InputStream message) {
                    try {
                        DataInputStream in = new DataInputStream(message);
                        return new ClockReading(in.readLong(), in.readLong());
                    } catch (IOException failure) {
                        throw Status.INTERNAL
                                .withDescription("the reading of a clock is incomplete")
                                .withCause(failure)
                                .asRuntimeException();
                    }
                }
            };

    /// The reading as it was when the asking node's clock showed `askedMillis`. It was taken at
    /// some moment of a call of `tookMillis`, so a slow call alone makes no two clocks differ.
    ClockReading whenAsked(long askedMillis, long tookMillis) {
        long later = Math.clamp(wallMillis - askedMillis, 0, tookMillis);
        return new ClockReading(wallMillis - later, expectedMillis - later);
    }
}
