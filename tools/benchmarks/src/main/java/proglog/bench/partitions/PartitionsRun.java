package proglog.bench.partitions;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import proglog.Deadline;
import proglog.bench.Await;
import proglog.bench.Numbers;
import proglog.bench.RawFiles;
import proglog.bench.Samples;
import proglog.bench.cluster.ServeCommand;
import proglog.bench.compare.others.ThreeBrokers;

/// Measures one system, first without the idle partitions and then with them. Each load begins when
/// the JIT compiler has settled, so that its baseline is from equally warm JVMs. For one thread
/// only.
final class PartitionsRun {

    private static final int TURNS = 3;
    private static final int SECOND_WARM_UP_SHARE = 4; // the first has compiled most of the code
    private static final int UNCOUNTED_CREATIONS = 3;
    private static final double WARM_COMPILER_PERCENT = 8;
    private static final Duration WARM_UP_TURN = Duration.ofSeconds(4);
    private static final Duration PROBE_PAUSE = Duration.ofMillis(200); // as for Kafka's ISRs
    private static final int PROBE_MILLIS = 5_000;

    private final ThreeBrokers brokers;
    private final Topics topics;
    private final Footprint footprint;
    private final Plan plan;
    private final Consumer<String> progress;
    private final Map<Metric, Double> figures = new EnumMap<>(Metric.class);
    private final List<String> notes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private interface Phase {
        void run() throws IOException, InterruptedException;
    }

    private PartitionsRun(
            ThreeBrokers brokers, Topics topics, Plan plan, Consumer<String> progress) {
        this.brokers = brokers;
        this.topics = topics;
        this.footprint = new Footprint(brokers);
        this.plan = plan;
        this.progress = progress;
    }

    /// Measures nodes that have no topics yet. The result has the failure of each phase that
    /// failed.
    ///
    /// @param proglog the program of the nodes; empty for Kafka
    static SystemResult of(
            String name,
            ThreeBrokers brokers,
            Optional<ServeCommand> proglog,
            Plan plan,
            Consumer<String> progress)
            throws InterruptedException {
        try (Topics topics = Topics.connect(brokers, plan.patience())) {
            PartitionsRun run = new PartitionsRun(brokers, topics, plan, progress);
            if (run.measureFew()) {
                run.measureMany(proglog.map(program -> new Readers(brokers, program, plan)));
            }
            return new SystemResult(name, run.figures, run.notes, run.failures);
        }
    }

    private boolean measureFew() throws InterruptedException {
        Map<String, Integer> busy = Map.of(Plan.BUSY_TOPIC, plan.busy());
        if (!phase("creating the busy partitions", () -> create(busy))) {
            return false;
        }
        phase(
                "the busy partitions alone",
                () -> load(plan.warmUp(), Metric.WRITES_FEW, Metric.P50_FEW, Metric.P99_FEW));
        if (!phase("deleting the busy partitions", () -> topics.delete(busy.keySet()))) {
            return false;
        }
        phase("idle without partitions", () -> idle(Metric.IDLE_CPU_FEW));
        return true;
    }

    private void measureMany(Optional<Readers> readers) throws InterruptedException {
        if (!phase("creating %s partitions".formatted(plan.partitions()), this::fill)) {
            return;
        }
        phase(
                "the busy partitions beside the idle ones",
                () ->
                        load(
                                plan.warmUp().dividedBy(SECOND_WARM_UP_SHARE),
                                Metric.WRITES_MANY,
                                Metric.P50_MANY,
                                Metric.P99_MANY));
        long loadEnd = System.nanoTime();
        phase("memory and files", () -> weigh(loadEnd));
        phase("idle with all partitions", () -> idle(Metric.IDLE_CPU_MANY));
        phase("creating topics on the full cluster", () -> createMore(Metric.CREATE_MANY));
        // Kafka gets these records too, so that both systems recover the same partitions.
        if (plan.wide() > 0
                && phase("writing the widest topic", this::fillWideTopic)
                && readers.isPresent()) {
            read(readers.get());
        }
        phase("killing a node", this::killAndRestart);
        phase("killing all nodes", this::crash);

        // This baseline comes last, because only thousands of creations warm up their code.
        if (phase("deleting all partitions", this::empty)) {
            phase("creating topics on the empty cluster", () -> createMore(Metric.CREATE_FEW));
        }
    }

    /// Runs `phase`, and returns whether it succeeded.
    private boolean phase(String name, Phase phase) throws InterruptedException {
        progress.accept(name);
        try {
            phase.run();
            return true;
        } catch (IOException | KafkaException failure) {
            failures.add("%s: %s".formatted(name, failure.getMessage()));
            progress.accept("FAILED: " + failures.getLast());
            return false;
        }
    }

    private void put(Metric metric, double value) {
        figures.put(metric, Numbers.round(value));
        progress.accept("  %s: %s".formatted(metric.words(), Numbers.show(value)));
    }

    private void create(Map<String, Integer> partitions) throws IOException, InterruptedException {
        topics.create(partitions);
        topics.awaitCreated(partitions);
    }

    private void fill() throws IOException, InterruptedException {
        double before = footprint.diskKibibytes();
        long start = System.nanoTime();
        create(plan.singleTopics());
        createTogether(plan.batchTopics());
        put(Metric.CREATE_ALL, RawFiles.seconds(start));
        settle(Metric.DISK);
        put(Metric.DISK, (footprint.diskKibibytes() - before) / plan.partitions());
    }

    private void createTogether(Map<String, Integer> batch)
            throws IOException, InterruptedException {
        if (batch.size() < Plan.BATCH_TOPICS) {
            notes.add(
                    "--partitions left room for only %s of the %s topics of one request"
                            .formatted(batch.size(), Plan.BATCH_TOPICS));
        }
        if (!batch.isEmpty()) {
            long start = System.nanoTime();
            topics.createTogether(batch);
            topics.awaitCreated(batch);
            put(Metric.CREATE_BATCH, RawFiles.seconds(start));
        }
    }

    private void fillWideTopic() throws IOException, InterruptedException {
        try (Writes writes = Writes.connect(brokers, plan)) {
            writes.fillWideTopic();
        }
    }

    // The second round counts, so that neither command warms up the nodes for the other.
    private void read(Readers readers) throws InterruptedException {
        notes.add(
                String.format(
                        Locale.ROOT,
                        "the widest topic had %,d partitions and %,d records",
                        plan.wide(),
                        plan.wide() * Plan.WIDE_RECORDS));
        boolean runsKcat = Readers.hasKcat();
        boolean runsConsume = true;
        if (!runsKcat) {
            notes.add("kcat is not on the PATH, so its row is left out");
        }
        for (int round = 0; round < 2; round++) {
            runsKcat = runsKcat && phase("kcat", () -> put(Metric.KCAT, readers.kcatSeconds()));
            runsConsume =
                    runsConsume
                            && phase(
                                    "consume", () -> put(Metric.CONSUME, readers.consumeSeconds()));
        }
    }

    private void empty() throws IOException, InterruptedException {
        topics.delete(plan.topics().keySet());
        settle(Metric.CREATE_FEW);
    }

    private void load(Duration warmUp, Metric rate, Metric median, Metric p99)
            throws IOException, InterruptedException {
        try (Writes writes = Writes.connect(brokers, plan)) {
            double compiler = warmUp(writes, Deadline.after(warmUp));
            if (compiler > WARM_COMPILER_PERCENT) {
                notes.add(
                        "the JIT compiler still took %s %% of the nodes' CPU time before \"%s\""
                                .formatted(Math.round(compiler), rate.words()));
            }

            progress.accept("  measuring");
            Duration turn = plan.window().dividedBy(TURNS);
            double[] rates = new double[TURNS];
            List<Samples> latencies = new ArrayList<>();
            for (int i = 0; i < TURNS; i++) {
                rates[i] = writes.rate(turn);
                latencies.add(writes.latencies(turn));
            }
            put(rate, Samples.of(rates).median());
            put(median, Samples.median(latencies, Samples::median));
            put(p99, Samples.median(latencies, samples -> samples.percentile(99)));
        }
    }

    // Returns the compiler's percentage of the last turn. On a few cores, the rate is too noisy to
    // show when it has stopped rising.
    private double warmUp(Writes writes, Deadline limit) throws IOException, InterruptedException {
        double compiler;
        do {
            CpuReading before = CpuReading.of(brokers.processes());
            double rate = writes.rate(WARM_UP_TURN);
            var _ = writes.latencies(WARM_UP_TURN.dividedBy(4));
            compiler = CpuReading.of(brokers.processes()).compilerPercentSince(before);
            progress.accept(
                    "  warming up: %s writes/s, and the compiler takes %s %%"
                            .formatted(Numbers.show(rate), Math.round(compiler)));
        } while (compiler > WARM_COMPILER_PERCENT && !limit.hasPassed());
        return compiler;
    }

    private void createMore(Metric metric) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        List<Double> millis = new ArrayList<>();
        while (names.size() < UNCOUNTED_CREATIONS + plan.creations()) {
            String name = "more-%s-%s".formatted(metric.name(), names.size());
            long start = System.nanoTime();
            topics.create(Map.of(name, 1));
            millis.add(1e3 * RawFiles.seconds(start));
            names.add(name);
            topics.awaitInSync(Set.of(name));
        }
        put(
                metric,
                Samples.median(
                        millis.subList(UNCOUNTED_CREATIONS, millis.size()), Double::doubleValue));
        topics.delete(names);
    }

    private void idle(Metric metric) throws IOException, InterruptedException {
        settle(metric);
        progress.accept("  measuring");
        put(metric, footprint.cpuPercent(plan.window()));
    }

    private void settle(Metric next) throws IOException, InterruptedException {
        if (!footprint.settle()) {
            notes.add("the nodes were not idle yet before \"%s\"".formatted(next.words()));
        }
    }

    private void weigh(long loadEndNanos) throws IOException, InterruptedException {
        Duration rested = Duration.ofNanos(System.nanoTime() - loadEndNanos);
        if (rested.compareTo(plan.rest()) > 0) {
            notes.add("the memory was read %s s after the load".formatted(rested.toSeconds()));
        } else {
            Thread.sleep(plan.rest().minus(rested));
        }
        brokers.requireAlive();
        put(Metric.MEMORY, footprint.anonymousMebibytes());
        put(Metric.MAPPED_MEMORY, footprint.residentMebibytes());
        put(Metric.OPEN_FILES, footprint.openFiles());
    }

    private void killAndRestart() throws IOException, InterruptedException {
        Map.Entry<Integer, Integer> most =
                topics.leaderships(plan.topics().keySet()).entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .orElseThrow(() -> new IOException("no partition has a leader"));
        int node = most.getKey();
        try (Writes writes = Writes.connectForFailover(brokers, plan)) {
            notes.add("the killed node led %s partitions".formatted(most.getValue()));
            phase("kill -9 of node " + node, () -> failOver(node, writes));
        }
        phase("restarting node " + node, () -> restart(node));
    }

    private void failOver(int node, Writes writes) throws IOException, InterruptedException {
        long start = System.nanoTime();
        brokers.kill(node);
        writes.appendToEach(plan.topics());
        put(Metric.FAILOVER, RawFiles.seconds(start));
    }

    private void restart(int node) throws IOException, InterruptedException {
        long start = System.nanoTime();
        brokers.restart(node);
        progress.accept("  its process is " + brokers.processes().get(node));
        Optional<URI> probe = brokers.readinessProbe(node);
        if (probe.isPresent()) {
            Await.until(
                    "the node is ready", plan.patience(), PROBE_PAUSE, () -> isReady(probe.get()));
        } else {
            topics.awaitInSync(plan.topics().keySet()); // the appends have taken it out of each ISR
        }
        put(Metric.RESTART, RawFiles.seconds(start));
    }

    private void crash() throws IOException, InterruptedException {
        topics.awaitInSync(plan.topics().keySet());
        try (Writes writes = Writes.connectForFailover(brokers, plan)) {
            long start = System.nanoTime();
            brokers.killAndRestartAll();
            progress.accept("  their processes are " + brokers.processes());
            writes.appendToEach(plan.topics());
            put(Metric.CRASH, RawFiles.seconds(start));
        }
        topics.awaitInSync(plan.topics().keySet()); // the next phase needs all three nodes
    }

    private boolean isReady(URI probe) throws IOException {
        brokers.requireAlive();
        var connection = (HttpURLConnection) probe.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(PROBE_MILLIS);
        connection.setReadTimeout(PROBE_MILLIS);
        try {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } finally {
            connection.disconnect();
        }
    }
}
