package proglog.kafka.admin;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import proglog.kafka.protocol.Caller;
import proglog.topics.MetadataCache;
import proglog.topics.access.Need;

/// The partitions that an admin request names, each once. Immutable.
///
/// @param named the partitions by topic; empty if the request asks for all partitions
record PartitionSelection(Optional<Map<String, Set<Integer>>> named) {

    /// In the protocol, a null list of `topics` stands for all partitions.
    static <T> PartitionSelection of(
            @Nullable Collection<T> topics,
            Function<T, String> name,
            Function<T, List<Integer>> partitions) {
        if (topics == null) {
            return new PartitionSelection(Optional.empty());
        }
        Map<String, Set<Integer>> named = new LinkedHashMap<>();
        for (T topic : topics) {
            named.computeIfAbsent(name.apply(topic), _ -> new TreeSet<>())
                    .addAll(partitions.apply(topic));
        }
        return new PartitionSelection(Optional.of(named));
    }

    /// The named partitions, which are not authorized yet and may not exist; or else all partitions
    /// that `caller` may see.
    Map<String, Set<Integer>> resolve(MetadataCache metadata, Caller caller) {
        if (named.isPresent()) {
            return named.get();
        }
        Map<String, Set<Integer>> all = new LinkedHashMap<>();
        metadata.all()
                .forEach((topic, partitions) ->
                        all.put(
                                topic,
                                new TreeSet<>(
                                        IntStream.range(0, partitions.size()).boxed().toList())));
        if (!caller.has(Need.LIST_EVERYTHING)) {
            all.keySet().removeIf(topic -> !caller.sees(topic));
        }
        return all;
    }
}
