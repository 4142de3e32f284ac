package proglog.bench.compare.events;

import java.util.List;
import java.util.Map;

/// A way to produce events. Immutable.
///
/// @param name by which it is chosen
/// @param partitions of the topic
/// @param producer the producer's settings that are not its defaults
public record EventLoad(String name, int partitions, Map<String, String> producer) {

    /// The loads that write as fast as they can, and then read.
    public static final List<EventLoad> THROUGHPUT =
            List.of(
                    new EventLoad("defaults-1", 1, Map.of()),
                    new EventLoad("defaults-12", 12, Map.of()),
                    compressed("zstd", 1),
                    compressed("lz4", 12));

    /// The load that writes at a fixed rate while a consumer waits.
    public static final EventLoad STEADY = new EventLoad("steady", 12, Map.of());

    private static EventLoad compressed(String codec, int partitions) {
        return new EventLoad(
                codec + "-" + partitions,
                partitions,
                Map.of("compression.type", codec, "batch.size", "262144", "linger.ms", "20"));
    }
}
