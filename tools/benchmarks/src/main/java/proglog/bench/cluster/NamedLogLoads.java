package proglog.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import proglog.Bytes;
import proglog.bench.BenchAccessList;
import proglog.bench.BenchProcess;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.ProcessorTime;
import proglog.bench.RawFiles;
import proglog.bench.ResidentMemory;
import proglog.bench.Rounds;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.loadbalance.Message;
import proglog.loadbalance.MessageProducer;
import proglog.loadbalance.NamedLog;
import proglog.loadbalance.Producer;
import proglog.loadbalance.Proglog;

/// What named logs cost, on three nodes of chapter 10. For one thread only.
///
/// @param checkout a built one, whose default log is compared with ours
record NamedLogLoads(Optional<Path> checkout) implements Measurement {

    private static final int BUSY = 16;
    private static final int IDLE = 50;
    private static final int SENT_AT_ONCE = 100;
    private static final Duration TURN = Duration.ofSeconds(2);

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        List<Figure> figures = new ArrayList<>();
        try (AgentCluster cluster = start(scratch, List.of())) {
            figures.addAll(idle(cluster, scale));
        }
        try (AgentCluster cluster =
                start(scratch, IntStream.range(0, BUSY).mapToObj(i -> "busy-" + i).toList())) {
            if (checkout.isPresent()) {
                figures.add(againstCheckout(cluster, scratch, scale));
            }
            figures.addAll(spread(cluster.client(), scale));
        }
        return figures;
    }

    private static AgentCluster start(Scratch scratch, List<String> logs)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        BenchAccessList.writeForRoot(directory, logs.isEmpty() ? idleNames() : logs);
        return AgentCluster.start(directory, System.getProperty("java.class.path"));
    }

    private static List<String> idleNames() {
        return IntStream.range(0, IDLE).mapToObj(i -> "idle-" + i).toList();
    }

    /// What one node uses on average while no client calls.
    private record Use(double cores, double residentMiB) {

        static Use of(AgentCluster cluster, Scale scale) throws IOException, InterruptedException {
            Thread.sleep(scale.warmUp()); // the JIT compilers finish
            List<Long> nodes = cluster.pids();
            Duration before = ProcessorTime.of(nodes);
            long start = System.nanoTime();
            Thread.sleep(scale.timeBudget());
            double used = ProcessorTime.of(nodes).minus(before).toNanos() / 1e9;
            return new Use(
                    used / RawFiles.seconds(start) / nodes.size(),
                    ResidentMemory.mebibytes(nodes) / nodes.size());
        }
    }

    private static List<Figure> idle(AgentCluster cluster, Scale scale)
            throws IOException, InterruptedException {
        var _ = cluster.client().log().append(Bytes.EMPTY);
        Use without = Use.of(cluster, scale);
        List<NamedLog> logs = new ArrayList<>();
        List<Double> seconds = new ArrayList<>();
        for (String name : idleNames()) {
            long start = System.nanoTime();
            logs.add(cluster.client().logs().create(name));
            var _ = logs.getLast().append(Message.of("first"));
            seconds.add(RawFiles.seconds(start));
        }
        Use with = Use.of(cluster, scale);
        return List.of(
                Figure.of(
                        "logs-first-append",
                        "from asking for a new log until it has acknowledged an append",
                        "s",
                        Samples.of(seconds, each -> each),
                        Map.of()),
                Figure.of(
                        "logs-idle",
                        "processor time that %s idle logs add to a node".formatted(IDLE),
                        "cores",
                        Samples.of(with.cores() - without.cores()),
                        Map.of("withoutCores", without.cores())),
                Figure.of(
                        "logs-idle-memory",
                        "resident memory that they add, without mapped files",
                        "MiB",
                        Samples.of(with.residentMiB() - without.residentMiB()),
                        Map.of("withoutMiB", without.residentMiB())),
                failover(cluster, logs));
    }

    // The first node has bootstrapped the cluster, so it also leads the default log.
    private static Figure failover(AgentCluster cluster, List<NamedLog> logs) {
        long led =
                cluster.client().logs().list().getLogsList().stream()
                        .filter(log -> log.getLeader().equals("node-0"))
                        .count();
        BenchProcess first = cluster.nodes().getFirst();
        long start = System.nanoTime();
        first.kill();
        logs.stream()
                .map(log ->
                        CompletableFuture.supplyAsync(
                                () -> log.append(Message.of("after")), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        return Figure.of(
                "logs-failover",
                "kill -9 of a node until each of %s logs has acknowledged an append"
                        .formatted(IDLE),
                "s",
                Samples.of(RawFiles.seconds(start)),
                Map.of("ledLogs", (double) led));
    }

    private Figure againstCheckout(AgentCluster ours, Scratch scratch, Scale scale)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        BenchAccessList.writeForRoot(directory);
        try (AgentCluster other =
                AgentCluster.start(
                        directory, BenchProcess.classPath(checkout.orElseThrow(), "ch10-deploy"))) {
            Rounds rounds =
                    warm(
                            scale,
                            () -> defaultRate(ours.client()),
                            () -> defaultRate(other.client()));
            return Figure.of(
                    "logs-default",
                    "100-byte records in batches: the default log over that of the other checkout",
                    "ratio",
                    rounds.ratios(0, 1),
                    Map.of(
                            "oursRecordsPerSecond",
                            rounds.median(0),
                            "checkoutRecordsPerSecond",
                            rounds.median(1)));
        }
    }

    private static List<Figure> spread(Proglog client, Scale scale)
            throws IOException, InterruptedException {
        List<NamedLog> logs =
                IntStream.range(0, BUSY).mapToObj(i -> client.logs().create("busy-" + i)).toList();
        Rounds rounds =
                warm(
                        scale,
                        () -> namedRate(logs),
                        () -> namedRate(logs.subList(0, 1)),
                        () -> defaultRate(client));
        return List.of(
                Figure.of(
                        "logs-spread",
                        "100-byte records in batches: spread over %s named logs, over one"
                                .formatted(BUSY),
                        "ratio",
                        rounds.ratios(0, 1),
                        Map.of(
                                "spreadRecordsPerSecond",
                                rounds.median(0),
                                "oneRecordsPerSecond",
                                rounds.median(1))),
                Figure.of(
                        "logs-named",
                        "the same: one named log over the default log",
                        "ratio",
                        rounds.ratios(1, 2),
                        Map.of("defaultRecordsPerSecond", rounds.median(2))));
    }

    private static Rounds warm(Scale scale, Rounds.Side... sides)
            throws IOException, InterruptedException {
        for (long start = System.nanoTime();
                System.nanoTime() - start < scale.warmUp().toNanos() * sides.length; ) {
            for (Rounds.Side side : sides) {
                var _ = side.measure();
            }
        }
        List<double[]> rows = new ArrayList<>();
        while (rows.size() < scale.rounds()) {
            double[] row = new double[sides.length];
            for (int i = 0; i < sides.length; i++) {
                int side = (rows.size() + i) % sides.length;
                row[side] = sides[side].measure();
            }
            rows.add(row);
        }
        return new Rounds(rows);
    }

    private static double defaultRate(Proglog client) {
        List<Bytes> values = Workload.batch(SENT_AT_ONCE).values();
        try (Producer producer = client.producer()) {
            return rate(List.of(() -> producer.sendAll(values)));
        }
    }

    private static double namedRate(List<NamedLog> logs) {
        List<Message> messages =
                Workload.batch(SENT_AT_ONCE).values().stream().map(Message::of).toList();
        List<MessageProducer> producers = logs.stream().map(NamedLog::producer).toList();
        try {
            return rate(
                    producers.stream()
                            .<Supplier<CompletableFuture<?>>>map(one -> () -> one.sendAll(messages))
                            .toList());
        } finally {
            producers.forEach(MessageProducer::close);
        }
    }

    /// Records a second, while `senders` take turns.
    private static double rate(List<Supplier<CompletableFuture<?>>> senders) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        long start = System.nanoTime();
        while (System.nanoTime() - start < TURN.toNanos()) {
            senders.forEach(sender -> sent.add(sender.get()));
        }
        sent.forEach(CompletableFuture::join);
        return (double) sent.size() * SENT_AT_ONCE / RawFiles.seconds(start);
    }
}
