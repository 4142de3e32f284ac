package proglog.bench.cluster;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import proglog.bench.Bench;
import proglog.bench.Measurement;

/// Measures a log on three nodes against the bare engine and prints the figures as JSON.
@Command(
        name = "proglog bench cluster",
        description = {
            "Measures the log of chapter 8 on three nodes and prints the figures as JSON.",
            "",
            "The nodes are processes of ./proglog run ch08 with a heap of 256 MiB, on loopback,"
                + " with mutual TLS; every append is synced. Throughput and latency are compared,"
                + " in alternating rounds, with three processes of the bare engine. The bare engine"
                + " has the same consensus, Raft log and network, but its state machine does"
                + " nothing, and its leader generates the load. All six processes and the client"
                + " share this machine's cores.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  proglog bench cluster --quick",
            "  proglog bench cluster --only failover,failover-tuned",
            "  proglog bench cluster --only batches --jfr recordings",
            "  PROGLOG_ENGINE=course proglog bench cluster --only batches,latency",
            "This draws timeline.svg:",
            "  proglog bench cluster --only timeline --jfr ."
        })
public final class ClusterBench extends Bench {

    private final Optional<ClusterProvider> given;

    @Option(
            names = "--jfr",
            paramLabel = "DIR",
            description =
                    "Write JDK Flight Recorder files of the leader and a follower to this"
                            + " directory.")
    private Optional<Path> recordings = Optional.empty();

    @Option(
            names = "--checkout",
            paramLabel = "DIR",
            description =
                    "A built checkout of Proglog. The measurement 'logs' compares that checkout's"
                            + " default log with this checkout's.")
    private Optional<Path> checkout = Optional.empty();

    /// @param given provides the clusters; without it, each measurement starts its own
    ClusterBench(Optional<ClusterProvider> given) {
        super("cluster", BenchCluster.NODES);
        this.given = given;
    }

    /// Runs the command.
    public static void main(String[] args) {
        new ClusterBench(Optional.empty()).runAndExit(args);
    }

    @Override
    protected Map<String, Supplier<Measurement>> measurements() {
        ClusterProvider clusters =
                given.orElseGet(() -> new ClusterProvider.Fresh(List.of(), recordings));
        Map<String, Supplier<Measurement>> all = new LinkedHashMap<>();
        all.put("batches", () -> new ClusterBatches(clusters));
        all.put("latency", () -> new ClusterLatency(clusters));
        all.put("timeline", () -> new AppendTimeline(clusters, recordings));
        all.put("idle", () -> new IdleNodes(clusters));
        all.put("callers", () -> new ClusterCallers(clusters));
        all.put("reads", () -> new ClusterReads(clusters));
        all.put("failover", () -> Failover.standard(clusters));
        all.put("failover-tuned", () -> Failover.tuned(clusters));
        all.put("rolling-restart", () -> new RollingRestart(clusters));
        all.put("start", AgentStartTime::new);
        all.put("catch-up", () -> FollowerCatchUp.afterPause(clusters, recordings));
        all.put("long-log", () -> new LongLog(clusters, recordings));
        all.put("logs", () -> new PartitionLoads(checkout));
        all.put("partitions", ManyPartitions::new);
        all.put("compaction", () -> CompactionLoads::run);
        return all;
    }
}
