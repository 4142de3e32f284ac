package proglog.topics;

import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import java.time.Duration;
import proglog.background.BackgroundThread;
import proglog.consensus.PeerNetwork;
import proglog.consensus.ReplicatedLog;
import proglog.grpc.Parts;
import proglog.storage.SteadyTime;
import proglog.topics.catalogue.DiskThread;
import proglog.topics.cluster.ClockCalls;
import proglog.topics.cluster.ClockFile;
import proglog.topics.cluster.ClusterClock;
import proglog.topics.replicas.CleanerThread;
import proglog.topics.replicas.CoreLink;
import proglog.topics.replicas.DiskWatch;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;

/// Starts the threads and the metrics of a node's partitions. Not thread-safe.
///
/// @param parts gets all that is started
record BackgroundWork(Routes routes, Topics topics, Parts parts, ClusterClock clock) {

    private static final Duration THREAD_END = Duration.ofSeconds(1);

    void start(
            ReplicatedLog defaultLog,
            PeerNetwork nodes,
            PinnedSnapshots pinned,
            NodeWatch warnings) {
        ReplicaContext node = routes.node();
        startClock(node, nodes);
        Meter meter = node.telemetry().meter();
        parts.add(TransactionMetrics.show(meter, routes), BatchCallback::close);
        TransactionWatch watch = new TransactionWatch(routes, topics.transactions().calls());
        repeat("logs-transactions", TransactionWatch.TICK, watch::tick);
        repeat("logs-expiry", Expiry.TICK, topics.expiry()::tick);
        run("logs-pinned", pinned::run);
        run("logs", routes.reconciler()::run);
        run("logs-cleaner", new CleanerThread(routes, meter)::run);
        run("logs-disk", new DiskWatch(node)::run);
        parts.add(
                PartitionMetrics.show(meter, routes, topics.groups(), defaultLog),
                BatchCallback::close);
        parts.add(awakeGauge(meter, node.link()), ObservableLongGauge::close);
        var limits = new SharedLimits(routes, topics.transactions().calls(), defaultLog);
        run("logs-warnings", () -> warnings.run(node, limits));
        parts.add(
                BackgroundThread.start("logs-cpu-wait", warnings.cpuWait()::run),
                BackgroundThread::close);
        new WarningMetrics(routes, warnings, parts).show();
    }

    private void startClock(ReplicaContext node, PeerNetwork nodes) {
        ClockFile file = new ClockFile(node.data());
        SteadyTime firstStart = SteadyTime.of(node.reports().commonConfig().firstStartMillis());
        clock.start(file.read().orElse(firstStart), new ClockCalls(node.config().self(), nodes));
        nodes.serve(ClockCalls.service(clock::reading));
        parts.add(
                BackgroundThread.start("logs-clock", () -> clock.run(node.reports()::members)),
                BackgroundThread::close);
        run("logs-clock-file", () -> file.keep(clock));
    }

    private static ObservableLongGauge awakeGauge(Meter meter, CoreLink link) {
        return meter.gaugeBuilder("proglog.logs.copies.awake")
                .ofLongs()
                .setUnit("{copy}")
                .setDescription("Replicas on this node that are not quiescent")
                .buildWithCallback(count -> count.record(link.awake().size()));
    }

    private void run(String name, BackgroundThread.Work work) {
        parts.add(DiskThread.start(name, work), thread -> thread.close(THREAD_END));
    }

    private void repeat(String name, Duration pause, Runnable task) {
        parts.add(BackgroundThread.repeat(name, pause, task), BackgroundThread::close);
    }
}
