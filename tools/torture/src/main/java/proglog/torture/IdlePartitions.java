package proglog.torture;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import proglog.CommitLogException;
import proglog.torture.IdleHistory.Freshness;
import proglog.torture.IdleHistory.Read;
import proglog.torture.IdleHistory.Stored;
import proglog.torture.progress.Wait;

/// A topic with many partitions, of which clients use a changing few, so that those fall idle and
/// wake during the faults. No client uses the others between the first fault and the last recovery,
/// so the nodes have to repair them on their own. Half of them have a record. For one thread only,
/// but for the clients that it starts.
final class IdlePartitions {

    static final String TOPIC = "idle";

    /// Longer than a node waits before it takes a partition for idle.
    static final Duration REST = Duration.ofSeconds(7);

    private static final int USED = 40; // each is written about every 20 s
    private static final int WRITTEN_AT_ONCE = 4;
    private static final Duration TURN = Duration.ofSeconds(2);
    private static final int PAUSE_MILLIS = 150;
    private static final int PER_REQUEST = 100;
    private static final int FETCHED_RECORDS = 4;
    private static final int ANY_NODE = 0;

    private final TortureSettings settings;
    private final TortureCluster cluster;
    private final SSLContext tls;
    private final ClientContext context;
    private final ViolationLog violations;
    private final IdleHistory history = new IdleHistory();
    private final AtomicLong values = new AtomicLong();

    IdlePartitions(
            TortureSettings settings,
            TortureCluster cluster,
            ClientContext context,
            ViolationLog violations)
            throws IOException {
        this.settings = settings;
        this.cluster = cluster;
        this.tls = KafkaSocket.tls(KafkaClients.settings(cluster, "root"));
        this.context = context;
        this.violations = violations;
    }

    int count() {
        return settings.strain().idlePartitions();
    }

    /// Creates the topic, appends to every second partition, and starts the clients.
    void start(ClientThreads clients, PartitionOperator operator) throws InterruptedException {
        var _ = operator.create(TOPIC, count());
        var _ = appendToEach(all().stream().filter(partition -> partition % 2 == 1).toList());
        for (TortureNode node : cluster.voters()) {
            clients.add("idle partitions on " + node, () -> use(node));
        }
        clients.add("idle partitions over gRPC", () -> readEnds(operator));
    }

    private List<Integer> all() {
        return IntStream.range(0, count()).boxed().toList();
    }

    private IdleClient client(TortureNode node) {
        return new IdleClient(node, tls, values, history, context);
    }

    // All clients agree on the partitions of a turn. The last one is only read, so a read wakes it.
    private List<Integer> ofThisTurn() {
        int used = Math.min(USED, Math.ceilDiv(count(), 2));
        return new SplittableRandom(settings.seed() + context.history().now() / TURN.toNanos())
                .ints(WRITTEN_AT_ONCE + 1, 0, used)
                .boxed()
                .toList();
    }

    private void use(TortureNode node) throws InterruptedException {
        Random random = new Random(settings.seed() + node.number());
        try (IdleClient client = client(node)) {
            while (context.pause(PAUSE_MILLIS)) {
                List<Integer> turn = ofThisTurn();
                switch (random.nextInt(3)) {
                    case 0 -> client.append(Set.copyOf(turn.subList(0, WRITTEN_AT_ONCE)));
                    case 1 -> client.listOffsets(Set.copyOf(turn));
                    default ->
                            client.fetch(
                                    offsets(
                                            turn,
                                            one ->
                                                    Math.max(
                                                            0,
                                                            history.next(one) - FETCHED_RECORDS)));
                }
            }
        }
    }

    private static Map<Integer, Long> offsets(
            List<Integer> partitions, ToLongFunction<Integer> offset) {
        return partitions.stream()
                .distinct()
                .collect(Collectors.toMap(one -> one, offset::applyAsLong));
    }

    private void readEnds(PartitionOperator operator) throws InterruptedException {
        Random random = new Random(settings.seed());
        while (context.pause(4 * PAUSE_MILLIS)) {
            int partition = ofThisTurn().get(random.nextInt(WRITTEN_AT_ONCE + 1));
            long start = context.patience().time().now();
            try {
                String name = partition == 0 ? TOPIC : TOPIC + ":" + partition;
                long next = operator.client().log(name).offsets().next();
                history.add(
                        new Read(
                                partition,
                                ANY_NODE,
                                Freshness.LINEARIZABLE,
                                start,
                                next,
                                List.of()));
                context.figures().count("idle partitions: linearizable reads compared");
            } catch (CommitLogException _) {
                // The partition has no majority.
            }
        }
    }

    /// Appends to every partition, reads them all, and compares them with what the clients were
    /// told. The cluster must have recovered, and the clients must have ended.
    void check() throws InterruptedException {
        long start = context.history().now();
        Map<Integer, Long> last = appendToEach(all());
        context.figures()
                .raise(
                        "idle partitions: an append to each at the end, ms",
                        Duration.ofNanos(context.history().now() - start).toMillis());
        history.check(readUpTo(last)).forEach(violations::add);
    }

    private Map<Integer, Long> appendToEach(List<Integer> partitions) throws InterruptedException {
        Map<Integer, Long> offsets = new HashMap<>();
        forEach(
                "every idle partition takes an append",
                partitions,
                (client, some) -> {
                    offsets.putAll(client.append(some));
                    return offsets.keySet();
                });
        return offsets;
    }

    // The partitions that could be read up to their ends, which are after the offsets in `last`.
    private Map<Integer, List<Stored>> readUpTo(Map<Integer, Long> last)
            throws InterruptedException {
        Map<Integer, List<Stored>> logs = new HashMap<>();
        Map<Integer, List<Stored>> whole = new TreeMap<>();
        forEach(
                "every idle partition can be read",
                last.keySet(),
                (client, some) -> {
                    for (Read read :
                            client.fetch(
                                    offsets(
                                            some,
                                            one -> next(logs.getOrDefault(one, List.of()))))) {
                        List<Stored> log =
                                logs.computeIfAbsent(read.partition(), _ -> new ArrayList<>());
                        long from = next(log); // a response begins with a whole batch
                        read.records().stream()
                                .dropWhile(one -> one.offset() < from)
                                .forEach(log::add);
                        if (next(log) >= read.next()
                                && next(log) > last.getOrDefault(read.partition(), 0L)) {
                            whole.put(read.partition(), log);
                        }
                    }
                    return whole.keySet();
                });
        return whole;
    }

    private static long next(List<Stored> log) {
        return log.isEmpty() ? 0 : log.getLast().offset() + 1;
    }

    // Gives the partitions to one node after the other, until `step` has returned each as done.
    private void forEach(
            String promise,
            Collection<Integer> partitions,
            BiFunction<IdleClient, List<Integer>, Set<Integer>> step)
            throws InterruptedException {
        Wait wait = context.patience().begin();
        Set<Integer> left = new TreeSet<>(partitions);
        List<IdleClient> clients = cluster.voters().stream().map(this::client).toList();
        try {
            for (int turn = 0; !left.isEmpty() && !wait.hasPassed(); turn++) {
                List<Integer> asked = List.copyOf(left);
                for (int i = 0; i < asked.size() && !wait.hasPassed(); i += PER_REQUEST) {
                    List<Integer> some = asked.subList(i, Math.min(asked.size(), i + PER_REQUEST));
                    left.removeAll(step.apply(clients.get(turn % clients.size()), some));
                    wait.reach(left.size());
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } finally {
            clients.forEach(IdleClient::close);
        }
        if (!left.isEmpty()) {
            violations.add(
                    promise,
                    "not %s partitions, such as %s"
                            .formatted(left.size(), left.stream().limit(10).toList()));
        }
    }
}
