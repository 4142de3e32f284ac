package proglog.topics.cluster;

import io.grpc.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.PeerChannel;
import proglog.consensus.PeerNetwork;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

/// What the nodes of the cluster say about their replicas. A node that does not respond is down, as
/// far as this node can tell. A node whose report is late keeps its last report for some seconds,
/// if it responds to other calls. Thread-safe.
public final class NodeStatuses {

    static final int UNKNOWN_FORMAT = -1;

    private static final Duration DETAILED = Duration.ofSeconds(1); // a user waits for that report

    private final String self;
    private final Consensus<?> cluster;
    private final PeerNetwork network;
    private final Duration patience;
    private final ReportCalls calls;
    private final OwnerGate owners;
    private final Map<String, Heard> latest = new ConcurrentHashMap<>(); // of nodes that are up
    private final Map<String, Long> heardNanos = new ConcurrentHashMap<>(); // of all
    private final BrokerAddresses addresses = new BrokerAddresses();
    private final Map<String, Integer> formats = new ConcurrentHashMap<>(); // of all
    private final Map<String, String> zones = new ConcurrentHashMap<>(); // of all
    private final ReportCalls.Turns polls = new ReportCalls.Turns();
    private final ReportCalls.Turns notices = new ReportCalls.Turns();
    private volatile Listener listener = (_, _, _) -> {};
    private final CommonConfig commonConfig = new CommonConfig();
    private volatile List<ClusterNode> nodes = List.of(); // written by any thread

    /// Hears that the report of `node` was stored or dropped. It must not block.
    public interface Listener {

        /// A report that is no older than `askedNanos` has changed the replicas of `groups`.
        void reported(String node, Set<String> groups, long askedNanos);
    }

    /// @param askedNanos the report is no older
    private record Heard(NodeReport report, long askedNanos) {}

    /// A node's response: a report, or else why there is none.
    public record Response(Optional<NodeReport> report, Status status) {

        boolean isLate() {
            return status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        }
    }

    /// @param cluster the consensus of the default log, in which all nodes vote
    /// @param patience how long a node may fail to respond before it counts as down
    /// @param own the report of this node
    public NodeStatuses(
            String self,
            Consensus<?> cluster,
            PeerNetwork network,
            Duration patience,
            Function<ReportRequest, NodeReport> own) {
        this.self = self;
        this.cluster = cluster;
        this.network = network;
        this.patience = patience;
        this.calls = new ReportCalls(self, network, own, this::store);
        this.owners = new OwnerGate(this::members, calls);
    }

    public void listen(Listener listener) {
        this.listener = listener;
    }

    /// Polls each node that has responded to the previous request. Does not block.
    public void poll() {
        nodes = cluster.nodes();
        latest.keySet().stream().filter(name -> node(name).isEmpty()).forEach(this::drop);
        nodes.forEach(node -> poll(node, false));
    }

    /// Polls the node `name`, which has announced a change. Does not block.
    public void poll(String name) {
        node(name).ifPresent(node -> poll(node, true));
    }

    private void poll(ClusterNode node, boolean isNews) {
        polls.take(
                node.name(),
                isNews,
                () ->
                        calls.ask(node, patienceWith(node))
                                .thenAccept(response -> {
                                    if (response.report().isEmpty()
                                            && !isOnlyBusy(node, response)) {
                                        drop(node.name());
                                    }
                                }));
    }

    private void drop(String node) {
        Heard last = latest.remove(node);
        if (last != null) {
            listener.reported(node, Set.of(), last.askedNanos());
        }
    }

    private Duration patienceWith(ClusterNode node) {
        return node.name().equals(self)
                ? patience
                : Collections.max(
                        List.of(patience, network.channel(node.raftAddress()).patience()));
    }

    /// Makes the nodes that are up ask for this node's report now. Does not block.
    public void announce() {
        for (ClusterNode node : nodes) {
            if (node.name().equals(self)) {
                poll(node, true);
            } else if (of(node.name()).isPresent()) {
                notices.take(node.name(), true, () -> calls.announce(node, patience));
            }
        }
    }

    /// Asks all nodes for a detailed report, and waits for a limited time.
    public Map<String, Response> askAll() {
        nodes = cluster.nodes();
        return joined(nodes, node -> calls.askInDetail(node, DETAILED));
    }

    /// Asks the [#members] for an ordinary report, even if this node does not poll them, and waits
    /// for a limited time.
    Map<String, Response> askMembers() {
        return joined(members(), node -> calls.ask(node, DETAILED));
    }

    /// The same, but stores nothing: a node that does not poll would never learn that one has left.
    public Map<String, Response> peekAtMembers() {
        return joined(members(), node -> calls.peek(node, DETAILED));
    }

    private static Map<String, Response> joined(
            List<ClusterNode> nodes, Function<ClusterNode, CompletableFuture<Response>> call) {
        Map<String, CompletableFuture<Response>> pending = new TreeMap<>();
        nodes.forEach(node -> pending.put(node.name(), call.apply(node)));
        Map<String, Response> responses = new TreeMap<>();
        pending.forEach((name, response) -> responses.put(name, response.join()));
        return responses;
    }

    /// Like [#askAll], but a late node gets more time if it still responds to the polls.
    Map<String, Response> askAllThatAreUp() {
        Map<String, Response> responses = askAll();
        Map<String, CompletableFuture<Response>> late = new TreeMap<>();
        responses.forEach((name, response) -> {
            if (response.isLate() && latest.containsKey(name)) {
                node(name)
                        .ifPresent(node ->
                                late.put(name, calls.askInDetail(node, patience.plus(DETAILED))));
            }
        });
        late.forEach((name, response) -> responses.put(name, response.join()));
        return responses;
    }

    // Readers take no lock, so the order matters. Placement needs the format and the zone of a node
    // as soon as that node is up. MetadataCache takes an address as proof that a report is stored.
    private void store(String node, ReportView.Update update, long askedNanos) {
        NodeReport report = update.report();
        heardNanos.put(node, System.nanoTime());
        formats.put(node, report.getFormat());
        report.getKnownFormatsMap().forEach(formats::putIfAbsent);
        zones.put(node, report.getZone());
        report.getKnownZonesMap().forEach(zones::putIfAbsent);
        latest.put(node, new Heard(report, askedNanos));
        addresses.store(node, report);
        listener.reported(node, update.changed(), askedNanos);
    }

    // If a busy node counted as down, the partitions that it leads would all hold elections, and
    // those would make more nodes miss their reports.
    private boolean isOnlyBusy(ClusterNode node, Response response) {
        PeerChannel channel = network.channel(node.raftAddress());
        return response.isLate()
                && channel.silence().compareTo(patience.dividedBy(2)) < 0
                && !isDown(node.name());
    }

    /// All nodes of the cluster, by name.
    public List<ClusterNode> nodes() {
        return nodes;
    }

    public List<String> names() {
        return nodes.stream().map(ClusterNode::name).toList();
    }

    public Optional<ClusterNode> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findAny();
    }

    /// The last report of `node`; empty if it is down.
    public Optional<NodeReport> of(String node) {
        return Optional.ofNullable(latest.get(node)).map(Heard::report);
    }

    /// What each node that this node has ever heard said last about itself.
    Map<String, NodeReport> lastHeard() {
        return calls.lastHeard();
    }

    /// The replicas of `partition`, by the last reports.
    public ReplicaSet replicas(PartitionEntry partition) {
        return new ReplicaSet(partition, this::of);
    }

    /// Why `partition` tolerates too few failures, by the last reports.
    public Risks risks(PartitionEntry partition) {
        return new Risks(replicas(partition), names(), zones());
    }

    /// The reports that are recent, this node's too. After a pause of this process there are none.
    public List<NodeReport> fresh() {
        long oldest = System.nanoTime() - patience.plusSeconds(1).toNanos();
        return latest.values().stream()
                .filter(heard -> heard.askedNanos() - oldest >= 0)
                .map(Heard::report)
                .toList();
    }

    /// Whether a majority has reported recently, so that this node is not in a minority partition.
    public boolean areFresh() {
        return 2 * fresh().size() > nodes.size();
    }

    /// Whether each node is up or [down][#isDown], and none has only just joined or fallen silent.
    public boolean knowsAll() {
        return cluster.nodes().stream()
                .map(ClusterNode::name)
                .allMatch(name -> latest.containsKey(name) || isDown(name));
    }

    /// Whether `node` has missed several reports in a row. One may be missed under load.
    public boolean isDown(String node) {
        return isSilentFor(node, patience.multipliedBy(3));
    }

    /// Whether `node` has not responded for `time`. For a node that has never responded, the time
    /// begins with the first call of this method.
    public boolean isSilentFor(String node, Duration time) {
        long now = System.nanoTime();
        return now - heardNanos.computeIfAbsent(node, _ -> now) > time.toNanos();
    }

    /// The nodes that have a [#format], voters or not.
    Set<String> withFormat() {
        return Collections.unmodifiableSet(formats.keySet());
    }

    /// The nodes of the cluster now, even if this node does not poll them.
    public List<ClusterNode> members() {
        return cluster.nodes();
    }

    /// The [#format] of this node and of each voter, or [#UNKNOWN_FORMAT]. Only the [FormatGate]
    /// may decide by them.
    Map<String, Integer> formatsOfAll() {
        int own = of(self).map(NodeReport::getFormat).orElse(ClusterFormat.OWN);
        Map<String, Integer> all = new TreeMap<>(Map.of(self, own));
        cluster.nodes()
                .forEach(node ->
                        all.putIfAbsent(node.name(), format(node.name()).orElse(UNKNOWN_FORMAT)));
        return all;
    }

    /// The [ClusterFormat] that `node` has reported last, to this node or else to another one.
    Optional<Integer> format(String node) {
        return Optional.ofNullable(formats.get(node));
    }

    /// See [OwnerGate#keepsOwners].
    public boolean keepsOwners() {
        return owners.keepsOwners();
    }

    /// The zone that each node has reported last, to this node or else to another one.
    public Map<String, String> zones() {
        return Collections.unmodifiableMap(zones);
    }

    /// The zone of `node`; empty if it has none, or none is known.
    public String zone(String node) {
        return zones.getOrDefault(node, "");
    }

    /// How the files and cluster-wide settings of `node` differ from those of the other nodes, in
    /// whole sentences. Empty if the node agrees with them, or does not report its own.
    public List<String> differences(String node) {
        return List.copyOf(differences().of(node).values());
    }

    /// The comparison of the nodes that are up, by their last reports.
    public Differences differences() {
        NavigableMap<String, NodeReport> reports = new TreeMap<>();
        nodes.forEach(node -> of(node.name()).ifPresent(its -> reports.put(node.name(), its)));
        return new Differences(reports);
    }

    /// What this node reports for that comparison.
    public CommonConfig commonConfig() {
        return commonConfig;
    }

    /// Where Kafka's clients reach the nodes.
    public BrokerAddresses addresses() {
        return addresses;
    }

    /// The last report about its replica of `partition`; empty also if that is not open.
    public Optional<ReplicaReport> open(PartitionEntry partition, String node) {
        return of(node).map(report -> report.getReplicasMap().get(Assignments.group(partition)))
                .filter(ReplicaReport::getIsOpen);
    }

    /// The node that says it leads `partition`, in the highest term.
    public Optional<PartitionLeader> leader(PartitionEntry partition) {
        return replicas(partition).leader();
    }
}
