package proglog.bench.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import proglog.Bytes;
import proglog.bench.BenchAcl;
import proglog.bench.Figure;
import proglog.bench.Measurement;
import proglog.bench.ProcessorTime;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.Scale;
import proglog.bench.Scratch;
import proglog.bench.Workload;
import proglog.loadbalance.Message;
import proglog.loadbalance.NamedLog;
import proglog.logs.v1.Retention;

/// What 256 partitions cost on three nodes of `proglog serve`, with the heap of `proglog up` and of
/// the chart. For one thread only.
final class ManyPartitions implements Measurement {

    private static final int TOPICS = 4;
    private static final int PARTITIONS = 64;
    private static final int FILLED_AT_ONCE = 8;
    // It fills a replica's cache.
    private static final Message RECORD = Message.of(Bytes.wrap(Workload.noise(250 * 1024)));

    @Override
    public List<Figure> run(Scratch scratch, Scale scale) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(scratch.next());
        List<String> topics = IntStream.range(0, TOPICS).mapToObj(i -> "topic-" + i).toList();
        BenchAcl.writeForRoot(directory, topics);
        try (AgentCluster cluster =
                AgentCluster.start(directory, AgentCluster.ownClassPath(), List.of("-Xmx512m"))) {
            List<Figure> figures = new ArrayList<>();
            List<NamedLog> logs = new ArrayList<>();
            List<Double> seconds = new ArrayList<>();
            for (String topic : topics) {
                long start = System.nanoTime();
                logs.add(
                        cluster.client()
                                .logs()
                                .create(topic, Retention.getDefaultInstance(), PARTITIONS));
                seconds.add(RawFiles.seconds(start));
                IntStream.range(1, PARTITIONS)
                        .forEach(i -> logs.add(cluster.client().log(topic + ":" + i)));
            }
            figures.add(
                    figure(
                            "create",
                            "to create a topic of %s partitions".formatted(PARTITIONS),
                            "s",
                            Samples.of(seconds, each -> each)));
            for (int i = 0; i < logs.size(); i += FILLED_AT_ONCE) {
                appendToAll(logs.subList(i, i + FILLED_AT_ONCE), RECORD);
            }
            appendToAll(logs, Message.of("before"));
            figures.addAll(idle(cluster, scale));
            figures.addAll(killAndRestart(cluster, logs));
            return figures;
        }
    }

    private static List<Figure> idle(AgentCluster cluster, Scale scale)
            throws IOException, InterruptedException {
        Thread.sleep(scale.warmUp()); // the JIT compilers finish
        List<Long> nodes = cluster.pids();
        List<Duration> before = new ArrayList<>();
        for (long node : nodes) {
            before.add(ProcessorTime.of(List.of(node)));
        }
        long start = System.nanoTime();
        Thread.sleep(scale.timeBudget());
        double[] cores = new double[nodes.size()];
        double[] resident = new double[nodes.size()];
        double[] threads = new double[nodes.size()];
        for (int i = 0; i < nodes.size(); i++) {
            Duration used = ProcessorTime.of(List.of(nodes.get(i))).minus(before.get(i));
            cores[i] = used.toNanos() / 1e9 / RawFiles.seconds(start);
            resident[i] = cluster.nodes().get(i).peakResidentMiB();
            String[] tasks = new File("/proc/%s/task".formatted(nodes.get(i))).list();
            threads[i] = tasks == null ? 0 : tasks.length;
        }
        return List.of(
                figure("idle", "CPU time of an idle node", "cores", Samples.of(cores)),
                figure(
                        "memory",
                        "the most memory that a node has had resident",
                        "MiB",
                        Samples.of(resident)),
                figure("threads", "threads of an idle node", "threads", Samples.of(threads)));
    }

    // The first node has bootstrapped the cluster, so it also leads the default log.
    private static List<Figure> killAndRestart(AgentCluster cluster, List<NamedLog> logs)
            throws IOException, InterruptedException {
        long killed = System.nanoTime();
        cluster.nodes().getFirst().kill();
        appendToAll(logs, Message.of("after"));
        double failover = RawFiles.seconds(killed);
        long started = System.nanoTime();
        cluster.restart(0);
        return List.of(
                figure(
                        "failover",
                        "kill -9 of a node until each partition has acknowledged an append",
                        "s",
                        Samples.of(failover)),
                figure(
                        "restart",
                        "from starting that node again until it is ready",
                        "s",
                        Samples.of(RawFiles.seconds(started))));
    }

    private static void appendToAll(List<NamedLog> logs, Message message) {
        logs.stream()
                .map(log ->
                        CompletableFuture.supplyAsync(
                                () -> log.append(message), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static Figure figure(String name, String what, String unit, Samples samples) {
        return Figure.of(
                "partitions-" + name,
                "%s partitions: %s".formatted(TOPICS * PARTITIONS, what),
                unit,
                samples,
                Map.of());
    }
}
