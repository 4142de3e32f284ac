package proglog.topics.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.Registry;

/// Gives the nodes the numbers that Kafka's protocol needs.
///
/// A stored id stays. Any other node gets the number with which its name ends: `node-2` is broker
/// 2. It gets a hash of its name if there is no such number, if the number is taken, or if another
/// voter without an id ends alike. Nodes of format 3 derive the same ids from an empty registry.
public final class BrokerIds {

    private static final Pattern NUMBERED = Pattern.compile("(?:.*\\D)?(\\d{1,6})");
    private static final int FIRST_HASH = 1_000_000;
    private static final int HASHES = 1_000_000_000;

    private BrokerIds() {}

    /// Whether `registry` has the id of any node.
    public static boolean areStored(Registry registry) {
        return registry.getNodesMap().values().stream().anyMatch(NodeEntry::hasBrokerId);
    }

    public static boolean isStored(Registry registry, String node) {
        return registry.getNodesOrDefault(node, NodeEntry.getDefaultInstance()).hasBrokerId();
    }

    /// The id of `node`, which need not be among the `voters`.
    public static int of(String node, Registry registry, List<String> voters) {
        return isStored(registry, node)
                ? registry.getNodesOrThrow(node).getBrokerId()
                : Objects.requireNonNull(all(registry, voters, List.of(node)).get(node));
    }

    /// `registry` with a unique id for each of the `voters` and the `others`.
    public static Registry assigned(
            Registry registry, List<String> voters, Collection<String> others) {
        Registry.Builder after = registry.toBuilder();
        all(registry, voters, others)
                .forEach((node, id) -> {
                    NodeEntry entry = after.getNodesOrDefault(node, NodeEntry.getDefaultInstance());
                    after.putNodes(node, entry.toBuilder().setBrokerId(id).build());
                });
        return after.build();
    }

    private static Map<String, Integer> all(
            Registry registry, List<String> voters, Collection<String> others) {
        Map<String, Integer> ids = new HashMap<>();
        registry.getNodesMap().keySet().stream()
                .filter(node -> isStored(registry, node))
                .forEach(node -> ids.put(node, registry.getNodesOrThrow(node).getBrokerId()));
        List<String> rivals = voters.stream().filter(node -> !ids.containsKey(node)).toList();
        for (String node :
                Stream.concat(rivals.stream().sorted(), others.stream().sorted()).toList()) {
            if (!ids.containsKey(node)) {
                ids.put(node, free(node, rivals, ids.values()));
            }
        }
        return ids;
    }

    private static int free(String node, List<String> rivals, Collection<Integer> taken) {
        Optional<Integer> number = number(node);
        boolean isShared =
                rivals.stream()
                        .anyMatch(other -> !other.equals(node) && number(other).equals(number));
        int id = number.filter(own -> !isShared && !taken.contains(own)).orElse(hash(node));
        while (taken.contains(id)) {
            id++;
        }
        return id;
    }

    private static Optional<Integer> number(String node) {
        return Optional.of(NUMBERED.matcher(node))
                .filter(Matcher::matches)
                .map(found -> Integer.parseInt(found.group(1)));
    }

    private static int hash(String node) {
        CRC32C sum = new CRC32C();
        sum.update(node.getBytes(UTF_8));
        return FIRST_HASH + Math.floorMod(sum.getValue(), HASHES);
    }
}
