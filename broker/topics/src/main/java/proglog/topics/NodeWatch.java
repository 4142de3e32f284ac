package proglog.topics;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import proglog.topics.Vitals.Usage;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.replicas.ReplicaContext;

/// Measures the node's [Vitals], and puts each [Warning] that holds into the node's reports.
/// Thread-safe; one thread calls [#run].
final class NodeWatch {

    static final Duration PERIOD = Duration.ofSeconds(5);

    private final long startNanos = System.nanoTime();
    private final CpuWait cpuWait = new CpuWait();
    private final Trend room = new Trend();
    private final Trend failures = new Trend();
    private final List<Supplier<Map<String, Double>>> otherLimits = new CopyOnWriteArrayList<>();
    private volatile LongSupplier failedLogins = () -> 0;
    private volatile Supplier<List<String>> reachFaults = List::of;
    private volatile Map<String, String> warnings = Map.of();
    private volatile boolean isReady = true;
    private volatile Optional<Vitals> latest = Optional.empty();

    NodeWatch() {
        failures.add(Duration.ZERO, 0);
    }

    void addLimits(Supplier<Map<String, Double>> usage) {
        otherLimits.add(usage);
    }

    void countFailedLogins(LongSupplier total) {
        failedLogins = total;
    }

    void repeat(ReachCheck check) {
        reachFaults = check::faults;
    }

    CpuWait cpuWait() {
        return cpuWait;
    }

    /// Empty before the first look.
    Optional<Vitals> latest() {
        return latest;
    }

    /// The main loop of a thread that may block on the disk.
    void run(ReplicaContext node, SharedLimits limits) throws InterruptedException {
        while (true) {
            look(node, limits.measure());
            Thread.sleep(PERIOD);
        }
    }

    private void look(ReplicaContext node, List<Usage> limits) {
        Duration now = Duration.ofNanos(System.nanoTime() - startNanos);
        long left = node.disk().left();
        room.add(now, left);
        failures.add(now, failedLogins.getAsLong());
        var disk = new Vitals.Disk(left, node.data().toFile().getTotalSpace(), room.timeToZero());
        var vitals =
                new Vitals(
                        disk,
                        fullest(limits),
                        cpuWait.mean(),
                        failures.increase(),
                        lacksZone(node),
                        reachFaults.get(),
                        node.catalogue().ageClock().heldUntil(node.clock().millis()));
        Map<String, String> found = new HashMap<>();
        for (Warning warning : Warning.values()) {
            warning.of(vitals).ifPresent(sentence -> found.put(warning.label(), sentence));
        }
        warnings = Map.copyOf(found);
        publish(node);
        latest = Optional.of(vitals);
    }

    /// Reports the verdict of the node's health checks, which have a metric of their own.
    void reportReady(ReplicaContext node, boolean isNowReady) {
        isReady = isNowReady;
        publish(node);
    }

    private synchronized void publish(ReplicaContext node) {
        Map<String, String> all = new HashMap<>(warnings);
        if (!isReady) {
            all.put("not_ready", "is not ready; stop no other node, and see its /health/ready");
        }
        node.warnings().set(Map.copyOf(all));
    }

    private List<Usage> fullest(List<Usage> limits) {
        Map<String, Usage> byLimit = new TreeMap<>();
        limits.forEach(one ->
                byLimit.merge(one.limit(), one, (a, b) -> b.fraction() > a.fraction() ? b : a));
        otherLimits.forEach(usage ->
                usage.get()
                        .forEach((limit, used) -> byLimit.put(limit, new Usage(limit, "", used))));
        return List.copyOf(byLimit.values());
    }

    private static boolean lacksZone(ReplicaContext node) {
        NodeStatuses reports = node.reports();
        return node.zone().isEmpty()
                && reports.nodes().stream()
                        .anyMatch(other -> !reports.zone(other.name()).isEmpty());
    }

    /// What the nodes that are up have reported last: by node, and then by the warning's label.
    static Map<String, Map<String, String>> reported(NodeStatuses reports) {
        Map<String, Map<String, String>> all = new TreeMap<>();
        reports.nodes()
                .forEach(node ->
                        reports.of(node.name())
                                .ifPresent(its ->
                                        all.put(node.name(), new TreeMap<>(its.getWarningsMap()))));
        return all;
    }
}
