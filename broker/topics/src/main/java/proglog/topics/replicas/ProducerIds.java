package proglog.topics.replicas;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.topics.partition.Sequences;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.Registry;

/// Allocates the ids of Kafka's producers on one node. Thread-safe.
///
/// ```text
///   id: | milliseconds since 1970 | the node's slot: 4 bits | counter: 17 bits |
/// ```
///
/// The registry allocates the slots. A node without one uses its place among the voters, as nodes
/// before format 8 do. Two producers with one id would have their batches taken for each other's
/// retries. The counter begins at random, which makes that unlikely even after a clock was set
/// back, or while two nodes without a slot disagree about the voters.
public final class ProducerIds {

    private static final int COUNTER_BITS = 17;
    private static final int SLOTS = 1 << (Sequences.TIME_SHIFT - COUNTER_BITS);

    private final AtomicInteger counter = new AtomicInteger(ThreadLocalRandom.current().nextInt());

    /// The next id of the node `self`, at the wall-clock time `millis`.
    public long next(String self, Registry registry, List<String> voters, long millis) {
        NodeEntry own = registry.getNodesOrDefault(self, NodeEntry.getDefaultInstance());
        long slot =
                Math.floorMod(
                        own.hasProducerSlot() ? own.getProducerSlot() : voters.indexOf(self),
                        SLOTS);
        return millis << Sequences.TIME_SHIFT
                | slot << COUNTER_BITS
                | (counter.incrementAndGet() & ((1 << COUNTER_BITS) - 1));
    }

    /// `registry` with a slot for each broker, while slots are free. The `voters` come first, so
    /// that the first slots are their places.
    static Registry withSlots(Registry registry, List<String> voters) {
        Set<Integer> taken =
                registry.getNodesMap().values().stream()
                        .filter(NodeEntry::hasProducerSlot)
                        .map(NodeEntry::getProducerSlot)
                        .collect(Collectors.toSet());
        var free = IntStream.range(0, SLOTS).filter(slot -> !taken.contains(slot)).iterator();
        Registry.Builder after = registry.toBuilder();
        for (String node :
                Stream.concat(voters.stream(), registry.getNodesMap().keySet().stream().sorted())
                        .toList()) {
            NodeEntry entry = after.getNodesOrDefault(node, NodeEntry.getDefaultInstance());
            if (entry.hasBrokerId() && !entry.hasProducerSlot() && free.hasNext()) {
                after.putNodes(node, entry.toBuilder().setProducerSlot(free.nextInt()).build());
            }
        }
        return after.build();
    }
}
