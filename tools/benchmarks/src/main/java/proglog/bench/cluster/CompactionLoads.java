package proglog.bench.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import proglog.Bytes;
import proglog.Deadline;
import proglog.bench.Await;
import proglog.bench.BenchAcl;
import proglog.bench.Figure;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.bench.compare.events.StoredBytes;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageProducer;
import proglog.loadbalance.NamedLog;
import proglog.logs.v1.Retention;

/// What compaction frees and costs on three nodes of `proglog serve`. Values are incompressible.
/// For one thread only.
record CompactionLoads(AgentCluster cluster, Path directory) {

    private static final double MIB = 1 << 20;
    private static final double SEGMENT_MIB = 64;
    private static final int VALUE_BYTES = 350;
    private static final int SMALL_VALUE_BYTES = 16;
    private static final int KEY_BYTES = 8;
    private static final int FEW_KEYS = 10_000;
    private static final int MANY_KEYS = 200_000; // more than the cleaner's table holds
    private static final int UPDATES = 1_000_000;
    private static final Duration TURN = Duration.ofMillis(1500);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final byte[] NOISE = Workload.noise(16 << 20);
    private static final Map<String, String> PAUSED =
            Map.of(
                    "cleanup.policy",
                    "compact",
                    "segment.ms",
                    "1",
                    "min.cleanable.dirty.ratio",
                    "0",
                    "min.compaction.lag.ms",
                    "86400000");
    private static final Map<String, String> CLEANING = Map.of("min.compaction.lag.ms", "0");

    static List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        BenchAcl.writeForRoot(directory, List.of("updates", "warm", "small", "large"));
        try (AgentCluster cluster =
                AgentCluster.start(directory, AgentCluster.ownClassPath(), List.of("-Xmx512m"))) {
            CompactionLoads loads = new CompactionLoads(cluster, directory);
            return List.of(loads.disk(), loads.scaling(), loads.appends(scale));
        }
    }

    private NamedLog create(String name, Map<String, String> settings) {
        return cluster.client().logs().create(name, Retention.getDefaultInstance(), 1, settings);
    }

    private void configure(String name, Map<String, String> settings) {
        var _ = cluster.client().logs().configure(name, settings);
    }

    // Updates `keys` in turn while `goesOn` accepts the number of records, and returns the records
    // per second.
    private static double append(NamedLog log, int keys, int valueBytes, LongPredicate goesOn) {
        long start = System.nanoTime();
        long sent = 0;
        try (MessageProducer producer = log.producer()) {
            CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);
            for (; goesOn.test(sent); sent++) {
                Bytes value =
                        Bytes.wrap(
                                NOISE,
                                (int) (sent * valueBytes % (NOISE.length - valueBytes)),
                                valueBytes);
                last =
                        producer.send(
                                Message.of(value)
                                        .withKey(
                                                Bytes.wrap(
                                                        ByteBuffer.allocate(KEY_BYTES)
                                                                .putLong(sent % keys)
                                                                .array())));
            }
            var _ = last.join();
        }
        return sent / RawFiles.seconds(start);
    }

    private List<Path> replicas(String name) {
        String id = HexFormat.of().toHexDigits(cluster.client().logs().describe(name).getId());
        return IntStream.range(0, BenchCluster.NODES)
                .mapToObj(node -> directory.resolve("node-%s/data/logs/%s".formatted(node, id)))
                .toList();
    }

    private static long cleaning(List<Path> replicas) {
        return replicas.stream()
                .flatMap(replica -> Stream.ofNullable(replica.toFile().list()))
                .filter(names -> Stream.of(names).anyMatch(name -> name.startsWith("cleaning")))
                .count();
    }

    private Figure disk() throws IOException, InterruptedException {
        var _ =
                append(
                        create("updates", Map.of("cleanup.policy", "compact")),
                        FEW_KEYS,
                        VALUE_BYTES,
                        sent -> sent < UPDATES);
        List<Path> replicas = replicas("updates");
        AtomicLong before = new AtomicLong();
        Await.until(
                "the disks have settled",
                PATIENCE,
                () -> {
                    var _ = Deadline.never().pause(Duration.ofSeconds(3));
                    return before.getAndSet(StoredBytes.below(replicas)) == before.get()
                            && cleaning(replicas) == 0;
                });
        double[] stored = new double[replicas.size()];
        for (int i = 0; i < stored.length; i++) {
            stored[i] = StoredBytes.below(List.of(replicas.get(i))) / MIB;
        }
        double live = FEW_KEYS * (KEY_BYTES + VALUE_BYTES) / MIB;
        return Figure.of(
                "compaction-disk",
                "the files of a replica after 1,000,000 updates of 10,000 keys",
                "MiB",
                Samples.of(stored),
                Map.of(
                        "live MiB",
                        live,
                        "appended MiB",
                        live * UPDATES / FEW_KEYS,
                        "twice the live data and a segment MiB",
                        2 * live + SEGMENT_MIB));
    }

    private Figure scaling() throws IOException, InterruptedException {
        var _ = secondsToClean("warm", 3 * MANY_KEYS);
        double small = secondsToClean("small", MANY_KEYS);
        double large = secondsToClean("large", 10 * MANY_KEYS);
        return Figure.of(
                "compaction-scaling",
                "the time to clean 2,000,000 keys over that for 200,000, each written twice",
                "ratio",
                Samples.of(large / small),
                Map.of("200,000 keys s", small, "2,000,000 keys s", large));
    }

    // The mean of the three replicas, which clean at the same time.
    private double secondsToClean(String name, int keys) throws IOException, InterruptedException {
        var _ = append(create(name, PAUSED), keys, SMALL_VALUE_BYTES, sent -> sent < 2L * keys);
        String series = "proglog_logs_cleaning_seconds";
        double[] before = cluster.metric(series);
        List<Path> replicas = replicas(name);
        configure(name, CLEANING);
        Await.until(
                "the log is compacted",
                PATIENCE,
                () ->
                        cleaning(replicas) == 0
                                && replicas.stream()
                                        .allMatch(replica ->
                                                Files.exists(replica.resolve("log/compacted"))));
        configure(name, PAUSED);
        return (DoubleStream.of(cluster.metric(series)).sum() - DoubleStream.of(before).sum())
                / before.length;
    }

    // A cleaning of the large log outlasts a turn, and the next change of the settings cancels it.
    private Figure appends(Scale scale) throws IOException, InterruptedException {
        NamedLog log = cluster.client().log("large");
        List<Path> replicas = replicas("large");
        double[] alone = new double[scale.rounds()];
        double[] ratios = new double[scale.rounds()];
        var _ = turn(log);
        for (int round = 0; round < ratios.length; round++) {
            alone[round] = turn(log);
            configure("large", CLEANING);
            Await.until(
                    "all replicas clean", PATIENCE, () -> cleaning(replicas) == replicas.size());
            ratios[round] = turn(log) / alone[round];
            if (cleaning(replicas) < replicas.size()) {
                throw new IOException(
                        "a cleaning has ended within a turn, so the ratio would be too high");
            }
            configure("large", PAUSED);
            Await.until("no replica cleans", PATIENCE, () -> cleaning(replicas) == 0);
        }
        return Figure.of(
                "compaction-appends",
                "the append rate while all three replicas clean, over that while none does",
                "ratio",
                Samples.of(ratios),
                Map.of("records/s while none cleans", Samples.of(alone).median()));
    }

    private static double turn(NamedLog log) {
        Deadline end = Deadline.after(TURN);
        return append(log, 10 * MANY_KEYS, VALUE_BYTES, _ -> !end.hasPassed());
    }
}
