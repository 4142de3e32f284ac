package proglog.bench.compare.events;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Three nodes that serve Kafka's clients.
///
/// @param clientSettings where the nodes are, and how a client calls them
/// @param topics creates topics
/// @param processes the present process ids of the nodes
/// @param dataDirectories one for each node, with all that the node stores
public record Brokers(
        Map<String, String> clientSettings,
        Topics topics,
        Supplier<List<Long>> processes,
        List<Path> dataDirectories) {

    /// Creates topics with the settings of one compared system.
    @FunctionalInterface
    public interface Topics {

        /// Returns the name of a new topic, once all its replicas are in sync.
        String create(int partitions) throws IOException, InterruptedException;
    }
}
