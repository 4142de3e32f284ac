package proglog.topics;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.ServerInterceptors;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import proglog.CommitLog;
import proglog.Deadline;
import proglog.LogRecord;
import proglog.LogUnavailableException;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Engine;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.consensus.jraft.JRaftGroups;
import proglog.grpc.Parts;
import proglog.grpc.cli.ShownRecord;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.NodeNote;
import proglog.observability.Telemetry;
import proglog.security.Action;
import proglog.security.Authorizer;
import proglog.security.MutualTls;
import proglog.topics.access.CallGate;
import proglog.topics.access.ClusterAcl;
import proglog.topics.access.Permissions;
import proglog.topics.access.StoredAccess;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.DefaultLogState;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.DiskSpace;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.ClusterClock;
import proglog.topics.cluster.Combiner;
import proglog.topics.cluster.Descriptions;
import proglog.topics.cluster.Listing;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.decisions.NodeEvent;
import proglog.topics.partition.IsolationServices;
import proglog.topics.partition.UncommittedLog;
import proglog.topics.replicas.CoreLink;
import proglog.topics.replicas.DiskMetrics;
import proglog.topics.replicas.EnvelopedLog;
import proglog.topics.replicas.Readiness;
import proglog.topics.replicas.Reassignments;
import proglog.topics.replicas.Reconciler;
import proglog.topics.replicas.Replica.Values;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.ReplicaFiles;
import proglog.topics.replicas.Routes;
import proglog.topics.v1.PartitionEntry;

/// The partitions of a node. The node joins its cluster with an engine of [#around], and then calls
/// [#start]. Thread-safe, except [#start] and [#close].
public final class TopicServer implements AutoCloseable {

    private final CoreLink link = new CoreLink();
    private final Catalogue catalogue = new Catalogue(link::wakeUp);
    private final DiskAdmission admission = new DiskAdmission();
    private final Parts parts = new Parts();
    private final NodeWatch watch = new NodeWatch();
    private final ClusterClock clock;
    private final String zone;
    private final Duration replaceAfter;
    private volatile Optional<Routes> routes = Optional.empty(); // set once, by start
    private volatile Optional<Topics> topics = Optional.empty(); // the same
    private volatile Optional<PinnedSnapshots> snapshots = Optional.empty(); // the same
    private Optional<BindableService> cluster = Optional.empty(); // the same
    private volatile Optional<Readiness> readiness = Optional.empty(); // the same

    private final StoredAccess access =
            new StoredAccess(
                    catalogue,
                    () -> routes.isPresent() && isLoaded(),
                    () -> routes().node().registry());

    /// Starts without any partition, on a node without a zone.
    public TopicServer() {
        this("");
    }

    /// Starts without any partition, on a node in `zone`. An empty text means no zone.
    public TopicServer(String zone) {
        this(zone, Reassignments.REPLACE_AFTER);
    }

    /// The same, but replaces the replicas of a node that is down for `replaceAfter`; never if 0.
    public TopicServer(String zone, Duration replaceAfter) {
        this(zone, replaceAfter, InstantSource.system());
    }

    /// The same, on a node that takes `wall` for the system's clock when it dates or ages data.
    public TopicServer(String zone, Duration replaceAfter, InstantSource wall) {
        this.clock = new ClusterClock(wall, System::nanoTime);
        this.zone = zone;
        this.replaceAfter = replaceAfter;
    }

    /// The default log's `engine`, which then also replicates the catalogue of partitions.
    public Engine around(Engine engine) {
        return new DefaultLogState(catalogue, admission, clock).around(engine);
    }

    /// Opens no replica until the result has run. A starting node first opens its ports: on busy
    /// CPUs, the threads of its replicas would delay that one thread for most of the recovery.
    public Runnable holdReplicas() {
        link.post(new NodeEvent.FilesPaused(true));
        return () -> link.post(new NodeEvent.FilesPaused(false));
    }

    /// Starts to host the replicas that belong on this node, at most `maxReplicas`. Returns the
    /// service for clients, which asks `rules` which partitions a caller may see.
    ///
    /// @param config of the default log
    public BindableService start(
            ReplicatedLog defaultLog,
            PeerNetwork network,
            ConsensusConfig config,
            int maxReplicas,
            Authorizer rules,
            Telemetry telemetry) {
        PeerNetwork nodes = parts.add(network.group(Routes.NODES_GROUP), PeerNetwork::close);
        NodeStatuses reports =
                new NodeStatuses(
                        config.self().name(),
                        defaultLog.consensus(),
                        nodes,
                        config.electionTimeout().multipliedBy(2),
                        request -> routes().reconciler().report(request));
        var editor = new CatalogueEditor(catalogue, defaultLog.consensus(), nodes, reports);
        reports.commonConfig().dateBy(config.directory());
        ReplicaFiles.syncRoot(config.directory()); // an earlier process may not have done that
        DiskSpace disk = DiskSpace.of(config.directory());
        admission.heed(disk);
        ReplicaContext node =
                new ReplicaContext(
                        config.withDisk(new DiskMetrics(telemetry.meter())),
                        maxReplicas,
                        zone,
                        new AtomicBoolean(),
                        network,
                        new JRaftGroups(
                                config,
                                admission.defaultLog(),
                                disk::rejection,
                                disk::rejectionWithoutRecords),
                        editor,
                        reports,
                        new Listing(),
                        disk,
                        admission,
                        telemetry,
                        new AtomicReference<>(""),
                        new AtomicReference<>(Map.of()),
                        partition -> routes().groupPositions(partition),
                        link,
                        clock);
        Reconciler reconciler = parts.add(new Reconciler(node, replaceAfter), Reconciler::close);
        Routes started = new Routes(node, reconciler);
        routes = Optional.of(started);
        PositionOwners owners = new PositionOwners(started, rules);
        DefaultLogService positions = new DefaultLogService(defaultLog, owners, nodes);
        cluster = Optional.of(() -> ServerInterceptors.intercept(positions, owners));
        nodes.serve(new NodesService(started, positions));
        readiness = Optional.of(new Readiness(node, reconciler));
        PinnedSnapshots pinned = new PinnedSnapshots(started);
        snapshots = Optional.of(pinned);
        Topics all = Topics.of(started, access);
        topics = Optional.of(all);
        nodes.serve(all.transactions().calls());
        nodes.serve(pinned);
        new BackgroundWork(started, all, parts, clock).start(defaultLog, nodes, pinned, watch);
        var changes = new TopicChanges(started, Optional.of(new Combiner<>()));
        return new LogsService(
                started, owners, call -> new Administration(changes, rules, positions, call));
    }

    /// The service `cluster.v1.Cluster` for clients of the default log, in which a follower
    /// forwards changes of positions to the leader. Call this on the thread that has called
    /// [#start].
    public BindableService clusterService() {
        return cluster.orElseThrow();
    }

    /// The service `named.v1.Balancer`, which asks `rules` which partitions a caller may move.
    public BindableService balancerService(Authorizer rules) {
        return new BalancerService(routes(), rules);
    }

    /// The users and ACL rules that the cluster stores.
    public StoredAccess access() {
        return access;
    }

    /// The service `named.v1.Access`, which changes those users and rules.
    public BindableService accessService(Authorizer rules) {
        return new AccessService(access, ClusterAcl.of(rules), routes().node().name());
    }

    private Routes routes() {
        return routes.orElseThrow(() -> new LogUnavailableException("the node is starting"));
    }

    /// Adds `values` to what must be equal on all nodes: settings by their keys, and digests of
    /// files under names that end with ` file`, empty for a missing file. `values` is called for
    /// each report of this node, and must not block.
    public void expectOnAllNodes(Supplier<Map<String, String>> values) {
        routes().node().reports().commonConfig().add(values);
    }

    /// The nodes that differ from the others in those values, or are being emptied.
    public List<NodeNote> nodeNotes() {
        return routes().node().notes();
    }

    /// The warnings that the nodes have reported last: by node, a sentence for each kind.
    public Map<String, Map<String, String>> warnings() {
        return NodeWatch.reported(routes().node().reports());
    }

    /// Also warns while the node is not ready.
    public void reportReady(boolean isReady) {
        watch.reportReady(routes().node(), isReady);
    }

    /// Also warns of the limits that `usage` names, each with the fraction that is used.
    public void watchLimits(Supplier<Map<String, Double>> usage) {
        watch.addLimits(usage);
    }

    /// Also warns when the `total` of failed log-ins grows fast.
    public void watchFailedLogins(LongSupplier total) {
        watch.countFailedLogins(total);
    }

    /// Also warns while clients that follow `endpoints` would miss this node, or they or other
    /// nodes would reject its certificate. It holds back a new certificate with that fault.
    public void watchReach(List<Endpoint> endpoints, MutualTls clients, MutualTls peers) {
        watch.repeat(ReachCheck.start(routes().node(), endpoints, clients, peers));
    }

    /// Snapshots of all logs at one moment during this call, for a backup. Appends wait while the
    /// nodes take the last of those snapshots. `onProgress` runs on this thread whenever the search
    /// has advanced, and may end it by throwing.
    public Moment moment(Runnable onProgress) {
        var pinned =
                snapshots.orElseThrow(() -> new LogUnavailableException("the node is starting"));
        return Moment.take(new BackupSources(routes(), pinned), onProgress);
    }

    /// The partitions as topics, for Kafka's port.
    public Topics topics() {
        return topics.orElseThrow(() -> new LogUnavailableException("the node is starting"));
    }

    /// The actions of the methods of a node's services, for [proglog.security.Security#guard].
    public static Map<String, List<Action>> actions() {
        return CallGate.actions();
    }

    /// The ACL object of a call to any service of a node.
    public static String object(String method, Metadata headers) {
        return CallGate.object(method, headers);
    }

    /// What an operator should know even if [#starting] has found no problem: which partitions
    /// cannot elect a leader, and which depend on this node.
    public String readinessNote() {
        return readiness.map(Readiness::note).orElse("");
    }

    /// Why the node is not ready: a replica on it is not a voter, or has not caught up.
    public Optional<String> starting() {
        return readiness.map(Readiness::problem).orElse(Optional.of("the node is starting"));
    }

    /// Whether the node's catalogue has been current since the node's start. Until then [#isInUse]
    /// may be wrong.
    public boolean isLoaded() {
        return routes().reconciler().isCurrent();
    }

    /// Whether the cluster has ever had a partition, as far as this node knows.
    public boolean isInUse() {
        return catalogue.isInUse();
    }

    /// All partitions, sorted by name. Fails without a majority of the nodes.
    public List<LogInfo> list(Deadline deadline) {
        ReplicaContext node = routes().node();
        var all = node.editor().current(deadline).getPartitionsMap();
        return all.isEmpty() ? List.of() : node.listing().of(all, Descriptions.ask(node.reports()));
    }

    /// Lists all partitions. Without a majority, returns the latest known list, marked as stale.
    public ListLogsResponse latest(Deadline deadline) {
        return latest(deadline, _ -> false);
    }

    /// The same, with the transactional ids that the caller may see.
    public ListLogsResponse latest(Deadline deadline, Predicate<String> seesId) {
        Routes.Known known = routes().latest(deadline);
        ReplicaContext node = routes().node();
        Descriptions round = Descriptions.ask(node.reports()).shownTo(seesId);
        return ListLogsResponse.newBuilder()
                .addAllLogs(node.listing().of(known.partitions(), round))
                .setIsStale(known.isStale())
                .build();
    }

    /// A channel to a replica of the partition `name`, preferably this node's replica. The replica
    /// serves `log.v1.Log` and the positions of `cluster.v1.Cluster` there, without authorization.
    /// Empty if there is no such partition.
    ///
    /// @param hasEnvelopes whether values are envelopes, and not plain
    public Optional<Channel> channel(String name, boolean hasEnvelopes, Deadline deadline) {
        ReplicaContext node = routes().node();
        Values values = hasEnvelopes ? Values.ENVELOPES : Values.PLAIN;
        return catalogue
                .find(name)
                .or(() ->
                        Optional.ofNullable(
                                node.editor().current(deadline).getPartitionsMap().get(name)))
                .map(partition -> to(partition, values.group(partition)));
    }

    /// A [#channel] on which `log.v1.Log` reads only the committed records of `replica`.
    public static Channel readCommitted(Channel replica) {
        return IsolationServices.committed(replica);
    }

    /// A page of the consumer groups that `caller` may see.
    public ListGroupsResponse groups(
            ListGroupsRequest request, Permissions caller, Deadline deadline) {
        return new GroupListing(routes(), caller).page(request, deadline);
    }

    /// The envelopes in this node's replica of the partition `name`, for reading without a network
    /// call. Empty unless that replica is a voter. Closing the result does nothing.
    public Optional<CommitLog> local(String name) {
        return catalogue
                .find(name)
                .flatMap(routes()::here)
                .map(replica -> new UncommittedLog(replica.log(), replica.partition()));
    }

    /// Why no client may append to the partition `name`; empty if clients may.
    public static Optional<String> appendRefusal(String name) {
        return GroupsGuard.appendRefusal(name);
    }

    /// The log of `envelopes` as one of plain values, in which a null value is
    /// [proglog.Bytes#NULL].
    public static CommitLog plain(CommitLog envelopes) {
        return new EnvelopedLog(envelopes, Values.PLAIN);
    }

    /// Decodes a record whose value is an envelope.
    public static ShownRecord opened(LogRecord envelope) {
        return EnvelopedLog.opened(envelope);
    }

    private Channel to(PartitionEntry partition, String group) {
        ReplicaContext node = routes().node();
        return routes().here(partition).isPresent()
                ? node.network().group(group).channel(node.config().self().raftAddress())
                : routes().to(partition, group);
    }

    /// Transfers the leadership of this node's partitions before the node stops. No replica moves.
    /// Takes two seconds at most.
    public void handOver() {
        routes().reconciler().handOver(false);
    }

    /// Like [#handOver], for a node that leaves the cluster, and so gives up all its replicas.
    /// Waits while they are copied to other nodes, for ten minutes at most.
    public void leave() {
        routes().reconciler().handOver(true);
    }

    /// Closes all replicas. Call this before the default log closes. Closing again does nothing.
    @Override
    public void close() {
        parts.close();
    }
}
