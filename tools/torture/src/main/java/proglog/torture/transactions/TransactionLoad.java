package proglog.torture.transactions;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import proglog.torture.progress.Wait;

/// The transactional clients of a run, from their start to the check of their history. For one
/// thread at a time.
public final class TransactionLoad {

    private static final int WRITERS_PER_PROTOCOL = 2;
    private static final int MOST_WRITES = 8; // to the inputs, in a writer's transaction
    private static final int SMALL_BYTES = 100; // two records: several batches are in flight
    private static final int MOST_REPORTED = 5; // violations of one promise
    private static final List<String> CODECS = List.of("none", "gzip", "lz4", "zstd");

    private final Topics topics;
    private final Brokers brokers;
    private final List<OtherClient> others;
    private final List<String> groups;
    private final List<TopicPartition> partitions;
    private final Replicas replicas;
    private final Duration pause;
    private final Random random;
    private final Harness harness;
    private final Recorder recorder;

    /// Starts nothing yet.
    ///
    /// @param settings those of a client that talks to the nodes directly
    /// @param others the clients that each run a further group
    /// @param replicas reads each node's own replicas
    /// @param pause the average time for which a transaction stays open and idle
    public TransactionLoad(
            Map<String, Object> settings,
            Brokers brokers,
            List<OtherClient> others,
            Replicas replicas,
            Duration pause,
            long seed,
            Harness harness) {
        this.topics = new Topics(Map.copyOf(settings));
        this.brokers = brokers;
        this.others = List.copyOf(others);
        this.groups =
                Stream.concat(Transformer.GROUPS.stream(), others.stream().map(OtherClient::group))
                        .toList();
        this.partitions =
                Stream.concat(
                                Topics.ALL.stream(),
                                others.stream().map(OtherClient::group).map(Topics::resultsOf))
                        .toList();
        this.replicas = replicas;
        this.pause = pause;
        this.random = new Random(seed);
        this.harness = harness;
        this.recorder = new Recorder(harness);
    }

    /// Creates the topics of the inputs and of the results, and the compacted topic.
    public void createTopics() throws IOException, InterruptedException {
        topics.create(others.stream().map(OtherClient::group).toList());
    }

    /// The number of partitions that [#createTopics] adds to the cluster.
    public int partitions() {
        return partitions.size();
    }

    /// The check of a backup that begins after this call. Any thread may ask.
    public RestoredTransactions beforeBackup() {
        return new RestoredTransactions(partitions, groups, recorder);
    }

    /// Runs the clients until the faults are over, lets them finish, and reports each violation.
    public void run() throws IOException, InterruptedException {
        var faults = RequestFaults.ofAll(fork(), pause.multipliedBy(3), harness);
        Map<Integer, ReplicaScans> scans = new TreeMap<>();
        replicas.nodes()
                .forEach(node -> scans.put(node, new ReplicaScans(replicas, node, recorder)));
        Optional<TransactionHistory.End> end;
        try (Proxy old = new Proxy(brokers.sockets(), Protocol.OLD, faults);
                Proxy current = new Proxy(brokers.sockets(), Protocol.KIP_890, faults);
                OffsetWatch watch = OffsetWatch.connect(topics, recorder);
                Crew readers = new Crew(harness);
                Crew transformers = new Crew(harness);
                Crew writers = new Crew(harness)) {
            readers.start("the offsets' watch", () -> watch.run(readers));
            startReader("reader of large fetches", Map.of(), readers);
            startReader(
                    "reader of small fetches",
                    Map.of("max.partition.fetch.bytes", 4 * SMALL_BYTES),
                    readers);
            scans.forEach(
                    (node, own) -> readers.start("scans of node " + node, () -> own.run(readers)));
            startProducers("old", old, writers, transformers);
            startProducers("new", current, writers, transformers);
            for (OtherClient client : others) {
                var own = RequestFaults.ofAll(fork(), pause.multipliedBy(3), harness);
                var group = new OtherGroup(client, brokers, own, fork(), harness);
                transformers.start("the group " + client.group(), () -> group.run(transformers));
            }
            writers.finish();
            awaitResults(watch);
            transformers.finish();
            end = readEnd(watch);
            readers.finish();
        }
        end.ifPresent(last -> requireWhole(scans, last.written()));
        for (Protocol protocol : Protocol.values()) {
            if (!faults.hasSeen(protocol)) {
                violated(Promise.PROGRESS, "no producer has run a transaction " + protocol.words());
            }
        }
        report(recorder.history(end));
    }

    private void requireWhole(Map<Integer, ReplicaScans> scans, List<Seen> log) {
        Wait wait = harness.patience().begin();
        scans.forEach((node, own) -> {
            List<TopicPartition> incomplete = own.incomplete(log, wait);
            if (!incomplete.isEmpty()) {
                violated(
                        Promise.PROGRESS,
                        "node %s does not serve all of %s".formatted(node, incomplete));
            }
        });
    }

    /// Whether a transaction with results has been committed. Any thread may ask.
    public boolean hasResults() {
        return recorder.hasResults();
    }

    private Random fork() {
        return new Random(random.nextLong());
    }

    private void startReader(String name, Map<String, Object> settings, Crew crew) {
        crew.start(
                name,
                () -> {
                    try (var consumer = topics.connect(settings)) {
                        consumer.assign(Topics.ALL);
                        while (!crew.isStopping()) {
                            consumer.poll(Topics.POLL)
                                    .forEach(it -> recorder.read(name, Seen.of(it, harness.now())));
                        }
                    }
                });
    }

    private void startProducers(String prefix, Proxy proxy, Crew writers, Crew transformers) {
        for (int number = 1; number <= WRITERS_PER_PROTOCOL; number++) {
            Application writer = application(prefix + "-writer" + number, proxy, writers);
            Random own = fork();
            writers.start(writer.name(), () -> write(writer, own));
        }
        for (String group : Transformer.GROUPS) {
            Application member = application(prefix + "-" + group, proxy, transformers);
            Transformer transformer =
                    new Transformer(
                            group,
                            member,
                            new Topics(Route.through(proxy, brokers)),
                            fork(),
                            recorder);
            transformers.start(member.name(), () -> transformer.run(transformers));
        }
    }

    private Application application(String name, Proxy proxy, Crew crew) {
        Map<String, Object> settings = new HashMap<>(Route.through(proxy, brokers));
        settings.put("batch.size", SMALL_BYTES);
        settings.put("compression.type", CODECS.get(random.nextInt(CODECS.size())));
        return new Application(name, settings, pause, fork(), recorder, crew);
    }

    // A writer ends with a transaction that it has begun after the faults, and has committed.
    private void write(Application writer, Random own) throws InterruptedException {
        try (writer) {
            while (!harness.isOver()) {
                var _ = writeOnce(writer, own);
            }
            Wait wait = harness.patience().begin();
            while (!writeOnce(writer, own)) {
                if (wait.hasPassed()) {
                    violated(Promise.PROGRESS, writer.name() + " cannot commit");
                    return;
                }
            }
        }
    }

    private boolean writeOnce(Application writer, Random own) throws InterruptedException {
        List<Write> writes =
                Stream.generate(() -> Topics.INPUTS.get(own.nextInt(Topics.INPUTS.size())))
                        .limit(own.nextInt(2, MOST_WRITES + 1))
                        .map(Write::input)
                        .collect(Collectors.toCollection(ArrayList::new));
        writes.addFirst(Write.input(Topics.busyCompacted(harness.now(), own)));
        return writer.isReady() && writer.transact(writes, Optional.empty());
    }

    // The checker reports the inputs that a group has not reached.
    private void awaitResults(OffsetWatch watch) throws InterruptedException {
        Map<TopicPartition, Long> needed = new HashMap<>();
        read(Topics.INPUTS, watch)
                .orElse(List.of())
                .forEach(input -> needed.put(input.partition(), input.offset() + 1));
        Wait wait = harness.patience().begin();
        for (String group : groups) {
            var _ = wait.poll(Topics.POLL, () -> hasReached(group, needed, wait));
        }
    }

    private boolean hasReached(String group, Map<TopicPartition, Long> needed, Wait wait) {
        var committed = topics.offsets(group, recorder);
        wait.reach(List.of(group, committed));
        return committed
                .filter(offsets ->
                        needed.entrySet().stream()
                                .allMatch(it ->
                                        offsets.getOrDefault(it.getKey(), 0L) >= it.getValue()))
                .isPresent();
    }

    private Optional<List<Seen>> read(List<TopicPartition> partitions, OffsetWatch watch)
            throws InterruptedException {
        return watch.awaitStable(partitions).flatMap(ends -> topics.read(ends, recorder));
    }

    private Optional<TransactionHistory.End> readEnd(OffsetWatch watch)
            throws InterruptedException {
        Optional<List<Seen>> log = read(partitions, watch);
        if (log.isEmpty()) {
            violated(Promise.PROGRESS, "read_committed does not reach the ends of the topics");
            return Optional.empty();
        }
        var offsets = topics.offsets(groups, recorder);
        for (String group : groups) {
            if (!offsets.containsKey(group)) {
                violated(Promise.PROGRESS, "the group %s has no stable offsets".formatted(group));
            }
        }
        harness.raise("committed records of transactions checked", log.get().size());
        return Optional.of(new TransactionHistory.End(log.get(), offsets));
    }

    private void report(TransactionHistory history) {
        harness.raise(
                "longest hold of a last stable offset while one node at most was sick, granted ms",
                StableOffsets.longest(history.samples(), history.working()).toMillis());
        Map<Promise, List<String>> found = new EnumMap<>(Promise.class);
        for (Promise.Broken broken : TransactionChecker.check(history)) {
            found.computeIfAbsent(broken.promise(), _ -> new ArrayList<>()).add(broken.evidence());
        }
        found.forEach((promise, evidence) -> {
            evidence.stream().limit(MOST_REPORTED).forEach(one -> violated(promise, one));
            if (evidence.size() > MOST_REPORTED) {
                violated(promise, "and %s more".formatted(evidence.size() - MOST_REPORTED));
            }
        });
    }

    private void violated(Promise promise, String evidence) {
        harness.violated(promise.words(), evidence);
    }
}
