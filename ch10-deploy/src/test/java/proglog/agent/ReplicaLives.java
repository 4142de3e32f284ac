package proglog.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import proglog.Deadline;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.LogsGrpc;
import proglog.v1.ConsumeRequest;

/// Takes many partitions through the same [Stage] at once. Node `a` leads them, `b` and `c` follow,
/// and `d` takes a replica that moves. For one thread only.
final class ReplicaLives implements AutoCloseable {

    private static final List<String> NODES = List.of("a", "b", "c", "d");
    private static final Duration PATIENCE = Duration.ofSeconds(90); // without any progress
    private static final String LAG = "min.compaction.lag.ms";
    private static final int VALUE_BYTES = 24_000; // three fill a segment

    enum Stage {
        BIRTH("mkdir log"),
        APPENDS("rename snapshots/temp"),
        TRANSACTION("write log/.store"),
        COMPACTION("rename cleaning/compacted"),
        TRIM("delete log/.store"),
        SNAPSHOT("rename log.new"),
        TRUNCATION("rename log/.store.tmp"),
        DEPARTURE("delete ticket"),
        ARRIVAL("open ticket"),
        RESTART("read vote"),
        DELETION("delete ticket");

        /// A call that shows that the stage has taken place.
        final String proof;

        Stage(String proof) {
            this.proof = proof;
        }
    }

    /// A partition, and the `node` whose replica the test watches.
    static final class Life {
        final String node;
        final boolean isCompacted;
        private final NavigableMap<Long, String> acknowledged = new TreeMap<>(); // by offset
        private TopicPartition partition = new TopicPartition("", 0);
        private long id;

        Life(String node, boolean isCompacted) {
            this.node = node;
            this.isCompacted = isCompacted;
        }

        String name() {
            return partition.topic()
                    + (partition.partition() == 0 ? "" : ":" + partition.partition());
        }

        @Override
        public String toString() {
            return name() + ", " + Long.toHexString(id) + " on " + node;
        }
    }

    /// Throws while something is not yet so.
    interface Check {
        void require(Life life) throws Exception;
    }

    private final TestAgents agents;
    private final TestKafka kafka;
    private final Admin admin;
    private final Proglog client;
    private final Map<String, Integer> brokers = new HashMap<>();
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private List<Life> lives = List.of();
    private int topics;
    private int appends;

    ReplicaLives(Path directory, Stage stage) throws Exception {
        agents = TestAgents.in(directory);
        boolean moves = stage == Stage.DEPARTURE || stage == Stage.ARRIVAL;
        List<String> nodes = NODES.subList(0, moves ? 4 : 3);
        kafka = new TestKafka(agents, nodes);
        for (String node : nodes) {
            agents.settings(node)
                    .putAll(
                            Map.of(
                                    Setting.ZONE, node,
                                    Setting.ELECTION_TIMEOUT, "1s",
                                    Setting.SEGMENT_BYTES, "64KiB",
                                    Setting.SNAPSHOT_BYTES, "64KiB",
                                    Setting.MAX_LOG_COPIES, "5000"));
            String address = "127.0.0.1:" + agents.start(node).rpcAddress().getPort();
            channels.put(node, Grpc.newChannelBuilder(address, agents.credentials("root")).build());
        }
        admin = kafka.admin("root");
        client = agents.connect("root");
        Deadline deadline = Deadline.after(PATIENCE);
        while (brokers.size() < nodes.size() || !nodes.stream().allMatch(agents::isReady)) {
            assertThat(deadline.pause(Duration.ofMillis(50))).isTrue();
            for (Node broker : admin.describeCluster().nodes().get()) {
                brokers.put(broker.rack(), broker.id());
            }
        }
    }

    /// Deletes the partitions that have gone through `stage`.
    void clear(Stage stage) throws Exception {
        if (stage != Stage.DELETION) {
            act(Stage.DELETION);
        }
    }

    /// Brings `next` to the moment before `stage`.
    void prepare(List<Life> next, Stage stage) throws Exception {
        lives = next;
        number();
        for (Stage earlier : List.of(Stage.BIRTH, Stage.APPENDS, Stage.COMPACTION)) {
            if (earlier.compareTo(stage) < 0) {
                act(earlier);
                requireAll(life -> requireDone(life, earlier));
                requireAll(life -> assertThat(describe(life).getLeader()).isEqualTo("a"));
            }
        }
        switch (stage) {
            case TRIM -> append(4, VALUE_BYTES);
            case SNAPSHOT -> leaveBehind();
            case TRUNCATION -> diverge();
            case ARRIVAL -> {
                act(Stage.DEPARTURE);
                requireAll(life -> requireDone(life, Stage.DEPARTURE));
            }
            default -> {}
        }
    }

    // A directory is watched before it exists, so its id has to be known: ids count up.
    private void number() throws Exception {
        String last = "before-" + ++topics;
        var _ = client.logs().create(last);
        long id = client.logs().describe(last).getId();
        for (boolean isCompacted : List.of(false, true)) {
            int index = 0;
            for (Life life : lives) {
                if (life.isCompacted == isCompacted) {
                    life.partition = new TopicPartition(topic(isCompacted), index++);
                    life.id = ++id;
                }
            }
        }
    }

    private String topic(boolean isCompacted) {
        return (isCompacted ? "compacted-" : "plain-") + topics;
    }

    /// Begins `stage`, without waiting for any one replica.
    void act(Stage stage) throws Exception {
        switch (stage) {
            case BIRTH -> {
                create(false, Map.of());
                create(true, Map.of("cleanup.policy", "compact,delete", LAG, "3600000"));
            }
            case APPENDS -> append(4, VALUE_BYTES);
            case TRANSACTION -> transact();
            case COMPACTION -> {
                if (lives.stream().anyMatch(life -> life.isCompacted)) {
                    var soon = Map.of(LAG, "0", "segment.ms", "1");
                    var _ = client.logs().configure(topic(true), soon);
                }
            }
            case TRIM -> trim();
            case SNAPSHOT -> agents.launch("c");
            case TRUNCATION -> agents.launch("a");
            case DEPARTURE -> move("a", "b", "d");
            case ARRIVAL -> move("a", "b", "c");
            case RESTART -> {
                stopWatched();
                startWatched();
            }
            case DELETION -> admin.deleteTopics(topicNames()).all().get();
        }
    }

    private List<String> topicNames() {
        return lives.stream().map(life -> life.partition.topic()).distinct().toList();
    }

    void stopWatched() {
        agents.stop("c");
        agents.stop("a");
    }

    /// A node that stops abandons the replicas that are slow to close. Its process would end them,
    /// but here they could still change their files.
    void awaitClosed() throws IOException {
        Deadline deadline = Deadline.after(PATIENCE);
        while (hasOpenLog()) {
            assertThat(deadline.pause(Duration.ofMillis(200))).as("all logs are closed").isTrue();
        }
    }

    private boolean hasOpenLog() throws IOException {
        Set<Path> directories = new HashSet<>();
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    directories.add(Files.readSymbolicLink(descriptor).resolveSibling(""));
                } catch (NoSuchFileException _) {
                    // It has been closed meanwhile.
                }
            }
        }
        return lives.stream()
                .anyMatch(life -> directories.contains(agents.replicaLog(life.node, life.id)));
    }

    void startWatched() throws IOException {
        agents.launch("a");
        agents.launch("c");
    }

    private List<Integer> ids(String... nodes) {
        return Stream.of(nodes).map(node -> Objects.requireNonNull(brokers.get(node))).toList();
    }

    private void create(boolean isCompacted, Map<String, String> settings) throws Exception {
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        lives.stream()
                .filter(life -> life.isCompacted == isCompacted)
                .forEach(life -> replicas.put(life.partition.partition(), ids("a", "b", "c")));
        if (!replicas.isEmpty()) {
            NewTopic topic = new NewTopic(topic(isCompacted), replicas).configs(settings);
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    /// Appends so many records to each partition, and waits until they are acknowledged.
    void append(int count, int bytes) throws Exception {
        try (var producer = kafka.producer("root")) {
            append(producer, count, bytes);
        }
    }

    private void append(KafkaProducer<String, String> producer, int count, int bytes)
            throws Exception {
        for (int i = 0; i < count; i++) {
            String label = "record " + ++appends + ".";
            Map<Life, Future<RecordMetadata>> sent = send(producer, label + " ".repeat(bytes));
            for (var one : sent.entrySet()) {
                Life life = one.getKey();
                life.acknowledged.put(one.getValue().get().offset(), label);
                if (life.isCompacted && appends % 2 == 0) { // it has the key of the one before
                    life.acknowledged.values().remove("record " + (appends - 1) + ".");
                }
            }
        }
    }

    private Map<Life, Future<RecordMetadata>> send(
            KafkaProducer<String, String> producer, String value) {
        Map<Life, Future<RecordMetadata>> sent = new LinkedHashMap<>();
        for (Life life : lives) {
            TopicPartition to = life.partition;
            String key = "key " + (appends + 1) / 2;
            sent.put(
                    life,
                    producer.send(new ProducerRecord<>(to.topic(), to.partition(), key, value)));
        }
        return sent;
    }

    private void transact() throws Exception {
        try (var producer = kafka.producer("root", "transactional.id", "lives")) {
            producer.initTransactions();
            producer.beginTransaction();
            append(producer, 1, 0);
            producer.commitTransaction();
        }
    }

    // The last record stays.
    private void trim() throws Exception {
        Map<TopicPartition, RecordsToDelete> ends = new HashMap<>();
        for (Life life : lives) {
            long first = life.acknowledged.lastKey();
            life.acknowledged.headMap(first).clear();
            ends.put(life.partition, RecordsToDelete.beforeOffset(first));
        }
        admin.deleteRecords(ends).all().get();
    }

    // Only a snapshot can bring `c` up to date afterwards.
    private void leaveBehind() throws Exception {
        agents.stop("c");
        append(4, VALUE_BYTES);
        trim();
        requireAll(life -> requireTrimmed(life, "a"));
        requireAll(life -> requireTrimmed(life, "b"));
    }

    // Only `a` stores a record, and the others go on without it.
    private void diverge() throws Exception {
        for (Life life : lives) {
            for (String follower : List.of("b", "c")) {
                var _ =
                        WatchedDirectory.watch(
                                directory(life, follower), "write log/.store", 1, true);
            }
        }
        KafkaProducer<String, String> producer = kafka.producer("root", "acks", "0");
        var _ = send(producer, "never acknowledged");
        requireAll(life -> assertThat(stores(life, "a", "never acknowledged")).isTrue());
        producer.close(Duration.ZERO);
        List.of("b", "c", "a").forEach(agents::stop);
        WatchedDirectory.heal();
        agents.launch("b");
        agents.launch("c");
        append(1, 0);
    }

    private void move(String... nodes) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        var target = Optional.of(new NewPartitionReassignment(ids(nodes)));
        lives.forEach(life -> moves.put(life.partition, target));
        admin.alterPartitionReassignments(moves).all().get();
    }

    Path directory(Life life, String node) {
        return agents.replicaLog(node, life.id).resolveSibling("");
    }

    // With the dot, the path is not the watched one.
    private boolean has(Life life, String node, String file) {
        Path directory = directory(life, node);
        return Files.exists(
                directory.resolveSibling(".").resolve(directory.getFileName()).resolve(file));
    }

    // Only for a replica that is not watched.
    private boolean stores(Life life, String node, String text) throws IOException {
        try (var files = Files.newDirectoryStream(agents.replicaLog(node, life.id), "*.store")) {
            for (Path file : files) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void requireTrimmed(Life life, String node) throws IOException {
        assertThat(stores(life, node, "record " + (appends - 3) + ".")).isFalse();
    }

    private LogInfo describe(Life life) {
        LogInfo info = client.logs().describe(life.name());
        assertThat(info.getId()).isEqualTo(life.id);
        return info;
    }

    /// Throws unless `stage` is over, and all replicas are in sync.
    void requireDone(Life life, Stage stage) {
        if (stage == Stage.DELETION || stage == Stage.DEPARTURE) {
            String node = stage == Stage.DELETION ? life.node : "c";
            assertThat(has(life, node, "")).as("its directory exists").isFalse();
        } else if (stage == Stage.COMPACTION && life.isCompacted) {
            assertThat(has(life, life.node, "log/compacted")).as("is compacted").isTrue();
        }
        if (stage == Stage.TRIM || (stage == Stage.COMPACTION && life.isCompacted)) {
            assertThat(has(life, life.node, "log/00000000000000000001.store"))
                    .as("has its first segment")
                    .isFalse();
        }
        if (stage != Stage.DELETION) {
            requireInSync(describe(life), "a", "b", stage == Stage.DEPARTURE ? "d" : "c");
        }
    }

    private static void requireInSync(LogInfo info, String... nodes) {
        assertThat(TestPartitions.nodes(info)).containsExactlyInAnyOrder(nodes);
        for (CopyInfo copy : info.getCopiesList()) {
            assertThat(List.of(copy.getProblem(), copy.getRole(), copy.getNext()))
                    .as("the replica on %s", copy.getNode())
                    .isEqualTo(List.of("", CopyInfo.Role.ROLE_VOTER, info.getNext()));
        }
        assertThat(info.getLeader()).as("the leader").isNotEmpty();
        assertThat(info.hasLastStableOffset() && info.getLastStableOffset() < info.getNext())
                .as("has an open transaction")
                .isFalse();
    }

    /// Throws unless the watched node serves every acknowledged record that has to remain.
    void requireRecords(Life life) {
        Metadata named = new Metadata();
        named.put(Metadata.Key.of("proglog-log", Metadata.ASCII_STRING_MARSHALLER), life.name());
        NavigableMap<Long, String> found = new TreeMap<>();
        try (var call = Context.current().withCancellation()) {
            call.run(() -> {
                var stream =
                        LogsGrpc.newBlockingStub(channels.get(life.node))
                                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(named))
                                .withDeadlineAfter(Duration.ofSeconds(2))
                                .consumeStream(
                                        ConsumeRequest.newBuilder()
                                                .setOffset(life.acknowledged.firstKey())
                                                .setAcceptsGaps(true)
                                                .setMaxBatchBytes(1 << 20)
                                                .build());
                while (found.ceilingKey(life.acknowledged.lastKey()) == null) {
                    for (var batch : stream.next().getBatchesList()) {
                        long offset = batch.getFirstOffset();
                        for (var value : batch.getValuesList()) {
                            String text = value.toString(StandardCharsets.ISO_8859_1);
                            found.put(
                                    offset++, text.replaceFirst("(?s).*?(record \\d+\\.).*", "$1"));
                        }
                    }
                }
            });
        }
        assertThat(found).containsAllEntriesOf(life.acknowledged);
    }

    /// The name of the watched replica's ticket. A replica that gives up its files draws another.
    List<String> tickets(Life life) {
        Path directory = directory(life, life.node);
        return Files.exists(directory) ? TestPartitions.tickets(directory) : List.of();
    }

    /// Waits until `check` has passed for each partition. Returns why it has not for the others.
    Map<Life, Throwable> await(Check check) {
        Map<Life, Throwable> failures = new LinkedHashMap<>();
        List<Life> left = new ArrayList<>(lives);
        Deadline deadline = Deadline.after(PATIENCE);
        do {
            failures.clear();
            for (Life life : left) {
                try {
                    check.require(life);
                } catch (Exception | AssertionError notYet) {
                    failures.put(life, notYet);
                }
            }
            if (left.retainAll(failures.keySet())) {
                deadline = Deadline.after(PATIENCE);
            }
        } while (!left.isEmpty() && deadline.pause(Duration.ofMillis(50 + 2L * left.size())));
        return failures;
    }

    void requireAll(Check check) {
        assertThat(await(check)).isEmpty();
    }

    /// Goes on without these partitions.
    void abandon(Set<Life> failed) {
        lives = lives.stream().filter(life -> !failed.contains(life)).toList();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        client.close();
        admin.close(Duration.ZERO);
        agents.close();
    }
}
