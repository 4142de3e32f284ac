package proglog.topics.catalogue;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.PartitionEntry;

/// The ids that an earlier version has given to more than one partition. Such partitions have one
/// directory and one Raft group, so no node serves them. Immutable.
///
/// @param names of the partitions that share an id now, by that id
/// @param former the ids that were shared until a partition was deleted
public record SharedIds(Map<Long, SortedSet<String>> names, Set<Long> former) {

    public static SharedIds of(CatalogueState all) {
        Map<Long, String> first = new HashMap<>();
        Map<Long, SortedSet<String>> names = new HashMap<>();
        for (PartitionEntry partition : all.getPartitionsMap().values()) {
            String other = first.putIfAbsent(partition.getId(), partition.getName());
            if (other != null) {
                names.computeIfAbsent(partition.getId(), _ -> new TreeSet<>())
                        .addAll(List.of(other, partition.getName()));
            }
        }
        return new SharedIds(names, Set.copyOf(all.getOnceSharedIdsList()));
    }

    public boolean isShared(long id) {
        return names.containsKey(id);
    }

    /// Whether the files under `id` may be those of any of several partitions.
    public boolean wasEverShared(long id) {
        return isShared(id) || former.contains(id);
    }

    /// Why the partitions with `id` are not served. It names none, because a client may be
    /// permitted to see only one of them.
    public Optional<String> problem(long id) {
        return isShared(id)
                ? Optional.of(
                        ("an earlier version gave its id %s to another partition, too; the server"
                                        + " log names both, and says what to do")
                                .formatted(HexFormat.of().toHexDigits(id)))
                : Optional.empty();
    }

    /// Fails if `partition` shares its id.
    public void requireServed(PartitionEntry partition) {
        Optional<String> problem = problem(partition.getId());
        if (problem.isPresent()) {
            throw Rejection.failedPrecondition(
                    "partition '%s' is not served: %s"
                            .formatted(partition.getName(), problem.get()));
        }
    }

    /// For the server log: what to do about each id that is shared now.
    public List<String> advice() {
        return names.entrySet().stream().map(one -> advice(one.getKey(), one.getValue())).toList();
    }

    private static String advice(long id, SortedSet<String> partitions) {
        return ("the partitions %1$s have the same id %2$s, which an earlier version gave them, so"
                        + " they may have overwritten each other's records. This node does not"
                        + " serve them, and keeps the files in logs/%2$s*. Delete"
                        + " one of the topics with `proglog topic delete`. The other one is"
                        + " then served again, and the files of the deleted one are set aside")
                .formatted(
                        partitions.stream().collect(Collectors.joining("' and '", "'", "'")),
                        HexFormat.of().toHexDigits(id));
    }
}
