package proglog.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import proglog.Bytes;
import proglog.CommitLogException;
import proglog.bench.AckCounter;
import proglog.bench.RawFiles;
import proglog.bench.cluster.BenchCluster;
import proglog.bench.cluster.BenchNode;
import proglog.bench.cluster.ServeCommand;
import proglog.bench.compare.others.ComparedSystem;
import proglog.bench.compare.others.SystemInfo;
import proglog.loadbalance.Consumer;
import proglog.loadbalance.Producer;
import proglog.loadbalance.Proglog;

/// Three processes of `proglog serve`, called by our client library. For one thread only.
final class ProglogSystem implements ComparedSystem {

    static final String NAME = "ours";
    static final String OTHER = "checkout";

    private static final int POLL_INTERVAL = 256; // at a clock that would cost more than a record

    private static final SystemInfo FACTS =
            new SystemInfo(
                    NAME,
                    "these sources",
                    "`proglog serve`; mutual TLS; a heap of up to 1 GiB; the client's defaults",
                    true,
                    "the record, by 2 of 3 nodes at least");

    private final SystemInfo info;
    private final BenchCluster cluster;
    private final Proglog proglog;
    private final Producer producer;

    private ProglogSystem(
            SystemInfo info, BenchCluster cluster, Proglog proglog, Producer producer) {
        this.info = info;
        this.cluster = cluster;
        this.proglog = proglog;
        this.producer = producer;
    }

    /// Starts the cluster in a new `directory`.
    static ProglogSystem start(Path directory) throws IOException, InterruptedException {
        return start(directory, FACTS, ServeCommand.here());
    }

    /// The same with the nodes of another checkout, which is built. The client is ours.
    static ProglogSystem start(Path directory, Path checkout)
            throws IOException, InterruptedException {
        SystemInfo info =
                new SystemInfo(
                        OTHER,
                        "another checkout",
                        "its nodes, and our client",
                        true,
                        FACTS.synced());
        return start(directory, info, new ServeCommand(checkout));
    }

    private static ProglogSystem start(Path directory, SystemInfo info, ServeCommand serve)
            throws IOException, InterruptedException {
        BenchCluster cluster = BenchCluster.start(directory, serve);
        Proglog proglog = Proglog.connect(cluster.target(), cluster.client());
        return new ProglogSystem(info, cluster, proglog, proglog.producer());
    }

    @Override
    public SystemInfo info() {
        return info;
    }

    @Override
    public double batchedRate(Supplier<byte[]> values, Duration time) throws IOException {
        AckCounter acks = new AckCounter();
        long end = System.nanoTime() + time.toNanos();
        do {
            var _ =
                    producer.send(Bytes.wrap(values.get()))
                            .whenComplete((_, failure) -> acks.done(1, failure));
        } while (System.nanoTime() - end < 0);
        producer.flush();
        return acks.rate();
    }

    @Override
    public void append(byte[] value) throws IOException {
        try {
            var _ = proglog.log().append(Bytes.wrap(value));
        } catch (CommitLogException failure) {
            throw new IOException("an append failed", failure);
        }
    }

    @Override
    public void send(byte[] value) throws IOException, InterruptedException {
        try {
            var _ = producer.send(Bytes.wrap(value)).get();
        } catch (ExecutionException failure) {
            throw new IOException("an append failed", failure.getCause());
        }
    }

    @Override
    public double readRate(Duration time) throws InterruptedException {
        long last = proglog.log().offsets().next();
        long start = System.nanoTime();
        long count = 0;
        try (Consumer consumer = proglog.consumer(0)) {
            while (count < last
                    && (count % POLL_INTERVAL != 0 || System.nanoTime() - start < time.toNanos())) {
                var _ = consumer.next();
                count++;
            }
            return count / RawFiles.seconds(start);
        }
    }

    @Override
    public void killLeader() throws IOException, InterruptedException {
        cluster.awaitEqual();
        cluster.leader().kill();
    }

    @Override
    public void restoreKilled() throws IOException, InterruptedException {
        for (BenchNode node : cluster.nodes()) {
            if (!node.process().isAlive()) {
                node.restart();
            }
        }
        cluster.awaitEqual();
    }

    @Override
    public List<Long> processes() {
        return cluster.pids();
    }

    @Override
    public void close() {
        proglog.close();
        cluster.close();
    }
}
