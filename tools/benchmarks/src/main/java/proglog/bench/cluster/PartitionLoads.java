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
import proglog.bench.BenchAcl;
import proglog.bench.BenchProcess;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.RawFiles;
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

/// What partitions cost, on three nodes of chapter 10. For one thread only.
///
/// @param checkout a built one, whose default log is compared with ours
record PartitionLoads(Optional<Path> checkout) implements Measurement {

    private static final int BUSY = 16;

    private static final int SENT_AT_ONCE = 100;
    private static final Duration TURN = Duration.ofSeconds(2);

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        List<Figure> figures = new ArrayList<>();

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
        BenchAcl.writeForRoot(directory, logs);
        return AgentCluster.start(directory, AgentCluster.ownClassPath());
    }

    private Figure againstCheckout(AgentCluster ours, Scratch scratch, Scale scale)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        BenchAcl.writeForRoot(directory);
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
        List<NamedLog> logs = new ArrayList<>();
        List<Double> seconds = new ArrayList<>();
        while (logs.size() < BUSY) {
            long start = System.nanoTime();
            logs.add(client.logs().create("busy-" + logs.size()));
            var _ = logs.getLast().append(Message.of("first"));
            seconds.add(RawFiles.seconds(start));
        }
        Rounds rounds =
                warm(
                        scale,
                        () -> namedRate(logs),
                        () -> namedRate(logs.subList(0, 1)),
                        () -> defaultRate(client));
        return List.of(
                Figure.of(
                        "logs-first-append",
                        "from asking for a new log until it has acknowledged an append",
                        "s",
                        Samples.of(seconds, each -> each),
                        Map.of()),
                Figure.of(
                        "logs-spread",
                        "100-byte records in batches: spread over %s partitions, over one"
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
                        "the same: one partition over the default log",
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
