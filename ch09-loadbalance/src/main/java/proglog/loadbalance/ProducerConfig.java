package proglog.loadbalance;

import java.time.Duration;
import proglog.Producers;

/// How a [Producer] sends. Immutable.
///
/// @param batchBytes the size at which a batch is full
/// @param bufferBytes the memory for values without a result; `send` blocks while it is full
/// @param batchesUnderWay how many batches may be in flight: sent and not answered
/// @param deliveryTimeout the time to deliver a value, all retries included
/// @param answerTimeout how long to wait for a response before the producer connects again; doubles
///   with each timeout in a row
public record ProducerConfig(
        int batchBytes,
        long bufferBytes,
        int batchesUnderWay,
        Duration deliveryTimeout,
        Duration answerTimeout) {

    private static final int MIB = 1024 * 1024;

    // Half of the batches that the cluster remembers of a producer, so that it recognises every
    // retry.
    private static final int MOST_UNDER_WAY = Producers.BATCHES / 2;

    /// Rejects values out of range.
    public ProducerConfig {
        require("batchBytes", batchBytes, 1, 16 * MIB);
        require("bufferBytes", bufferBytes, 1, Long.MAX_VALUE);
        require("batchesUnderWay", batchesUnderWay, 1, MOST_UNDER_WAY);
        require("deliveryTimeout in ms", deliveryTimeout.toMillis(), 1, Integer.MAX_VALUE);
        require("answerTimeout in ms", answerTimeout.toMillis(), 1, Integer.MAX_VALUE);
    }

    /// Batches of 1 MiB, 16 in flight, a buffer of 32 MiB, 30 seconds to deliver.
    public static ProducerConfig defaults() {
        return new ProducerConfig(
                MIB, 32L * MIB, 16, Duration.ofSeconds(30), Duration.ofSeconds(3));
    }

    /// The same with batches of `bytes`, and `underWay` in flight.
    public ProducerConfig withBatches(int bytes, int underWay) {
        return new ProducerConfig(bytes, bufferBytes, underWay, deliveryTimeout, answerTimeout);
    }

    /// The same with another buffer.
    public ProducerConfig withBufferBytes(long bytes) {
        return new ProducerConfig(
                batchBytes, bytes, batchesUnderWay, deliveryTimeout, answerTimeout);
    }

    /// The same with other timeouts.
    public ProducerConfig withTimeouts(Duration delivery, Duration answer) {
        return new ProducerConfig(batchBytes, bufferBytes, batchesUnderWay, delivery, answer);
    }

    private static void require(String name, long found, long least, long most) {
        if (found < least || found > most) {
            throw new IllegalArgumentException(
                    "%s is %s, must be from %s to %s".formatted(name, found, least, most));
        }
    }
}
