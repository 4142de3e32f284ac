package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.OutcomeUnknownException;
import proglog.background.BackgroundThread;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.Leadership;
import proglog.consensus.PeerNetwork;
import proglog.consensus.jraft.JRaftGroups;
import proglog.observability.Telemetry;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.Catalogue;
import proglog.topics.catalogue.ClusterFormat;
import proglog.topics.catalogue.DiskAdmission;
import proglog.topics.catalogue.DiskSpace;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.cluster.CatalogueEditor;
import proglog.topics.cluster.Listing;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.decisions.NodeCore;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The node `a` with real replicas, but without a default log or peers. A change of the catalogue
/// commits at once, and the test decides what the node `b` reports.
public final class ScriptedNode {

    public final CoreLink link = new CoreLink();
    public final Catalogue catalogue = new Catalogue(link::wakeUp);
    public final ReplicaContext context;

    private final String reporter;
    private volatile boolean hasMajority = true;
    private volatile Optional<NodeReport> ofPeer = Optional.empty();
    private final AtomicReference<Runnable> atBarrier = new AtomicReference<>(() -> {});
    private final List<String> silentVoters = new CopyOnWriteArrayList<>();
    private long index; // guarded by this

    public ScriptedNode(PeerNetwork network, Path data) {
        this(network, data, "b");
    }

    /// @param reporter the node that reports in place of `b`
    public ScriptedNode(PeerNetwork network, Path data, String reporter) {
        this.reporter = reporter;
        String address = "127.0.0.1:" + network.address().getPort();
        var config = ConsensusConfig.of(new ClusterNode("a", address, address), data);
        var cluster =
                (Consensus<?>)
                        Proxy.newProxyInstance(
                                Consensus.class.getClassLoader(),
                                new Class<?>[] {Consensus.class},
                                (_, method, arguments) ->
                                        call(method.getName(), arguments, address));
        // The statuses take `b` for their own node, so they ask it without a network call.
        var reports =
                new NodeStatuses(
                        reporter,
                        cluster,
                        network,
                        Duration.ofMinutes(1),
                        _ -> ofPeer.orElseThrow());
        context =
                new ReplicaContext(
                        config,
                        10,
                        "",
                        new AtomicBoolean(),
                        network,
                        new JRaftGroups(config),
                        new CatalogueEditor(catalogue, cluster, network, reports),
                        reports,
                        new Listing(),
                        DiskSpace.of(data),
                        new DiskAdmission(),
                        Telemetry.off(),
                        new AtomicReference<>(""),
                        new AtomicReference<>(Map.of()),
                        _ -> Map.of(),
                        link,
                        Instant::now);
    }

    /// The node's reconciler with its thread.
    public record Running(Reconciler reconciler, BackgroundThread thread) implements AutoCloseable {

        @Override
        public void close() {
            thread.close();
            reconciler.close();
        }
    }

    /// Starts a reconciler, whose core learns the last report as after a poll.
    public Running start(Duration replaceAfter) {
        Reconciler reconciler = new Reconciler(context, replaceAfter);
        link.publish(new NodeCore.Status(false, false, false, Map.of()));
        link.awake().forEach(id -> link.publish(id, Optional.empty()));
        context.reports().poll();
        return new Running(reconciler, BackgroundThread.start("reconciler", reconciler::run));
    }

    private Object call(String method, Object[] arguments, String address) {
        return switch (method) {
            case "leadership" -> new Leadership(1, Optional.empty(), true);
            case "obstacle" -> Optional.empty();
            case "nodes" ->
                    Stream.concat(ofPeer.map(_ -> reporter).stream(), silentVoters.stream())
                            .map(name -> new ClusterNode(name, address, address))
                            .toList();
            case "barrier" -> {
                Objects.requireNonNull(atBarrier.getAndSet(() -> {})).run();
                yield hasMajority
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(new OutcomeUnknownException("timeout"));
            }
            case "propose" -> {
                commit((Bytes) arguments[1]);
                yield CompletableFuture.completedFuture(null);
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

    public synchronized void commit(Bytes command) {
        TestCatalogue.apply(catalogue, ++index, command);
    }

    /// Applies `change` so that a new partition keeps its id.
    public synchronized void commit(Change.Builder change) {
        TestCatalogue.applyKeepingIds(catalogue, ++index, change);
    }

    public static void await(BooleanSupplier condition) {
        assertThat(LoneReplica.deadline().poll(Duration.ofMillis(2), condition)).isTrue();
    }

    /// Adds a partition with replicas on `nodes`. Raft knows only `a`, which therefore elects
    /// itself.
    public PartitionEntry create(long id, String... nodes) {
        String address = context.config().self().raftAddress();
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName("log" + id).setId(id);
        partition.addFoundersBuilder().setName("a").setRaftAddr(address).setRpcAddr(address);
        for (String node : nodes) {
            partition.addReplicasBuilder().setNode(node).setPhase(Phase.PHASE_FOUNDER);
        }
        commit(Change.newBuilder().addPut(partition));
        return current(partition.build());
    }

    public PartitionEntry current(PartitionEntry partition) {
        return catalogue.current(partition).orElseThrow();
    }

    public void change(PartitionEntry partition, UnaryOperator<PartitionEntry> change) {
        commit(Change.newBuilder().addPut(change.apply(current(partition))));
    }

    public void delete(PartitionEntry partition) {
        commit(Change.newBuilder().addDelete(current(partition)));
    }

    /// Lets the node apply what `catchingUp` commits only when it next catches up.
    public void atNextBarrier(Runnable catchingUp) {
        atBarrier.set(catchingUp);
    }

    /// Makes the node `name` a voter of the default log. It never reports.
    public void joins(String name) {
        silentVoters.add(name);
    }

    public void hasMajority(boolean has) {
        hasMajority = has;
    }

    /// Makes `b` report whether it leads `partition`.
    public void peerLeads(PartitionEntry partition, boolean leads) {
        reports(partition, ReplicaReport.newBuilder().setIsOpen(true).setLeads(leads).build());
    }

    public void reports(PartitionEntry partition, ReplicaReport replica) {
        reports(ClusterFormat.OWN, partition, replica);
    }

    public void reports(int format, PartitionEntry partition, ReplicaReport replica) {
        ofPeer =
                Optional.of(
                        NodeReport.newBuilder()
                                .setFormat(format)
                                .setMaxReplicas(10)
                                .putReplicas(Assignments.group(partition), replica)
                                .build());
        context.reports().poll();
    }
}
