package proglog.topics.replicas;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import proglog.Deadline;
import proglog.LogUnavailableException;
import proglog.topics.catalogue.BrokerIds;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.RegistrySpread;
import proglog.topics.v1.Registry;

/// Keeps the registry's entries of nodes: it stores the ids and slots of new brokers, and drops the
/// entries of nodes that have been gone for a day. Only a node with Kafka's port stores ids, so a
/// cluster without that port writes none. Thread-safe.
public final class Registration {

    private static final Duration FIRST_IDS = Duration.ofSeconds(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(10);

    private final ReplicaContext node;
    private final NodeStatuses reports;
    private final Duration gone;
    private volatile boolean hasId; // only ever becomes true

    Registration(ReplicaContext node) {
        this(node, RegistrySpread.GONE);
    }

    /// @param gone how long a node without a vote and without replicas keeps its entry
    Registration(ReplicaContext node, Duration gone) {
        this.node = node;
        this.reports = node.reports();
        this.gone = gone;
    }

    /// Whether the registry lacks something that this node may store.
    boolean isDue() {
        Registry known = node.registry().known();
        return node.isDraining().get() || !wanted(known).equals(known);
    }

    private Registry wanted(Registry before) {
        Registry withIds = withIds(before);
        boolean lacksSlot =
                withIds.getNodesMap().values().stream()
                        .anyMatch(entry -> entry.hasBrokerId() && !entry.hasProducerSlot());
        return lacksSlot ? ProducerIds.withSlots(withIds, voters()) : withIds;
    }

    private Registry withIds(Registry before) {
        List<String> voters = voters();
        if (voters.containsAll(before.getNodesMap().keySet())
                && ("".equals(node.kafkaAddress().get())
                        || voters.stream().allMatch(name -> BrokerIds.isStored(before, name)))) {
            return before;
        }
        Set<String> holders = NodeEntries.holders(node.catalogue().state());
        List<String> departed =
                before.getNodesMap().keySet().stream()
                        .filter(name -> !voters.contains(name) && !holders.contains(name))
                        .filter(name -> reports.isSilentFor(name, gone))
                        .filter(_ -> node.editor().cluster().leadership().isSelf())
                        .toList();
        Registry kept = NodeEntries.without(before, departed);
        return "".equals(node.kafkaAddress().get())
                ? kept
                : BrokerIds.assigned(kept, voters, holders);
    }

    private List<String> voters() {
        return reports.names();
    }

    /// Stores that, and a draining that is only in this node's memory so far.
    void register() {
        try {
            List<String> draining = node.isDraining().get() ? List.of(node.name()) : List.of();
            var _ =
                    node.registry()
                            .edit(
                                    before -> NodeEntries.draining(wanted(before), draining),
                                    Deadline.never());
            if (!draining.isEmpty()) {
                node.isDraining().set(false);
            }
        } catch (StatusRuntimeException rejection) { // by the format's gate; the caller retries
            throw new LogUnavailableException(
                    String.valueOf(rejection.getStatus().getDescription()), rejection);
        }
    }

    /// The id of the node `name`: the stored one, or else the one that would be stored now.
    public int id(String name) {
        return BrokerIds.of(name, node.registry().known(), voters());
    }

    /// Whether clients may be told of the broker `name`. Once the cluster stores ids, a broker
    /// stays hidden until it has one, because another new node could still take its number.
    public boolean isAnnounced(String name) {
        Registry registry = node.registry().known();
        return BrokerIds.isStored(registry, name) || !BrokerIds.areStored(registry);
    }

    /// Whether this node has its final id, or needs none.
    boolean hasId() {
        return hasId || "".equals(node.kafkaAddress().get());
    }

    /// Whether this node, whose catalogue is current, has its final id. Waits for that until
    /// `deadline`. A cluster that cannot store its first ids now goes on with derived ones.
    public boolean awaitId(Deadline deadline) {
        if (hasId()) {
            return true;
        }
        var _ =
                deadline.atMost(FIRST_IDS)
                        .poll(POLL_PERIOD, () -> BrokerIds.areStored(node.registry().known()));
        if (deadline.poll(POLL_PERIOD, () -> isAnnounced(node.name()))) {
            hasId = true;
        }
        return hasId;
    }
}
