package proglog.torture;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import proglog.CommitLogException;
import proglog.logs.v1.LogInfo;
import proglog.torture.progress.Patience;
import proglog.torture.transactions.Brokers;
import proglog.torture.transactions.OtherClient;
import proglog.torture.transactions.Route;
import proglog.torture.transactions.TransactionLoad;

/// The partitions of a run: a [PartitionWriter] for each, [KafkaClients] with a topic, and an
/// operator who moves their replicas and changes their retention. For one thread only.
final class PartitionClients {

    private static final int OPERATOR_PAUSE_MILLIS = 10_000;

    private final TortureSettings settings;
    private final TortureCluster cluster;
    private final PartitionOperator operator;
    private final RecoveryWatch recovery;
    private final ClientContext context;
    private final ViolationLog violations;
    private final List<PartitionWriter> writers = new ArrayList<>();
    private Optional<IdlePartitions> idle = Optional.empty();
    private long startedAt;
    private boolean hasCompactedTopic;
    private volatile Optional<TransactionLoad> transactions = Optional.empty(); // set once

    PartitionClients(
            TortureSettings settings,
            TortureCluster cluster,
            PartitionOperator operator,
            RecoveryWatch recovery,
            ClientContext context,
            ViolationLog violations) {
        this.settings = settings;
        this.cluster = cluster;
        this.operator = operator;
        this.recovery = recovery;
        this.context = context;
        this.violations = violations;
    }

    /// Starts the clients, and waits until all logs exist.
    void start(ClientThreads clients) throws IOException, InterruptedException {
        startWriters(clients);
        startOtherTopics(clients);
    }

    private void startWriters(ClientThreads clients) throws IOException, InterruptedException {
        List<String> names = IntStream.range(0, settings.logs()).mapToObj(i -> "log-" + i).toList();
        if (names.isEmpty()) {
            return;
        }
        grantRights(names.getLast());
        recovery.start(operator);
        int first = names.size() + settings.goal().partitions();
        for (String name : names) {
            var writer =
                    new PartitionWriter(
                            name,
                            operator,
                            new Random(settings.seed() + writers.size()),
                            context,
                            violations);
            writers.add(writer);
            Duration life = settings.timing().longest().multipliedBy(4).plusSeconds(30);
            clients.add(name, () -> writer.run(life, 4 * settings.timing().pause().toMillis()));
        }
        var _ = context.patience().await(() -> operator.list().size() >= first);
        new KafkaClients(cluster, routes(), operator, settings.seed(), context, violations)
                .start(clients, 16 * settings.timing().pause().toMillis());
        var _ = context.patience().await(() -> operator.list().size() == count());
        clients.add("operator", this::operate);
        startedAt = context.history().now();
    }

    private void startOtherTopics(ClientThreads clients) throws IOException, InterruptedException {
        if (!writers.isEmpty()) {
            new CompactedTopic(cluster, operator, context, violations)
                    .start(clients, 250 + 4 * settings.timing().pause().toMillis());
            hasCompactedTopic = true;
        }
        if (settings.hasTransactions()) {
            startTransactions(clients);
        }
        if (settings.strain().idlePartitions() > 0) {
            idle = Optional.of(new IdlePartitions(settings, cluster, context, violations));
            idle.get().start(clients, operator);
            awaitWhole().ifPresent(logs -> violations.add("a new topic gets its replicas", logs));
        }
    }

    /// Waits until the [IdlePartitions] that a recovery has woken are idle again, if there are any.
    void rest() throws InterruptedException {
        if (idle.isPresent()) {
            Thread.sleep(IdlePartitions.REST);
        }
    }

    /// Checks the [IdlePartitions], if there are any, after the clients have ended.
    void checkIdlePartitions() throws InterruptedException {
        if (idle.isPresent()) {
            idle.get().check();
        }
    }

    /// The transactional clients, once their topics exist. Any thread may ask.
    Optional<TransactionLoad> transactions() {
        return transactions;
    }

    private Brokers brokers() throws IOException {
        return new Brokers(
                cluster.voters().stream()
                        .map(node -> new InetSocketAddress(node.host(), KafkaClients.PORT))
                        .toList(),
                KafkaSocket.tls(KafkaClients.settings(cluster, "root")).getSocketFactory());
    }

    private Supplier<Route> routes() throws IOException {
        if (!settings.hasTransactions()) {
            Route direct = Route.direct(KafkaClients.settings(cluster, "root"));
            return () -> direct;
        }
        Brokers brokers = brokers();
        Random random = new Random(settings.seed());
        return () -> Route.openLossy(brokers, random, new RunHarness(context, violations));
    }

    private void startTransactions(ClientThreads clients) throws IOException, InterruptedException {
        Map<String, Object> client = KafkaClients.settings(cluster, "root");
        var load =
                new TransactionLoad(
                        client,
                        brokers(),
                        OtherClient.installed(),
                        new CommittedReplicas(
                                cluster.voters().stream().map(TortureNode::number).toList(),
                                context.connections()),
                        settings.timing().pause().multipliedBy(2).plusMillis(100),
                        settings.seed(),
                        new RunHarness(context, violations));
        load.createTopics();
        transactions = Optional.of(load);
        clients.add("transactions", load::run);
        if (!context.patience().await(load::hasResults)) {
            violations.add(
                    "transactions commit in a healthy cluster", "no result before the faults");
        }
    }

    private void grantRights(String name) throws IOException, InterruptedException {
        Files.write(cluster.accessList().resolve("model.conf"), supplied("model.conf"));
        String rights =
                supplied("policy.csv").stream()
                        .filter(line -> line.contains("/*"))
                        .collect(Collectors.joining("\n", "\n", "\n"));
        Files.writeString(
                cluster.accessList().resolve("policy.csv"), rights, StandardOpenOption.APPEND);
        Patience.Condition areInForce =
                () ->
                        cluster.voters().stream()
                                .allMatch(node ->
                                        context.connections()
                                                .permitsAskingFor(node.number(), name));
        if (!context.patience().await(areInForce)) {
            throw new IOException("the nodes reject the ACL for partitions: see the server logs");
        }
    }

    private static List<String> supplied(String name) throws IOException {
        try (InputStream file = PartitionClients.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    // With the partitions of the topics, and the log of the groups.
    private int count() {
        return writers.size()
                + settings.goal().partitions()
                + KafkaClients.PARTITIONS
                + 1
                + transactions.map(TransactionLoad::partitions).orElse(0)
                + idle.map(IdlePartitions::count).orElse(0)
                + (hasCompactedTopic ? 1 : 0);
    }

    /// Waits until Kafka's group and a transaction have committed, if they run, so that a backup
    /// has them to compare.
    void awaitCommit() throws InterruptedException {
        if (settings.hasTransactions()) {
            var _ =
                    context.patience()
                            .await(() ->
                                    context.isOver()
                                            || transactions
                                                    .filter(TransactionLoad::hasResults)
                                                    .isPresent());
        }
        var _ =
                context.patience()
                        .await(() -> {
                            List<PartitionLedger.Expected> logs = context.ledger().expected();
                            return context.isOver()
                                    || logs.isEmpty()
                                    || logs.stream()
                                            .anyMatch(log ->
                                                    log.name().equals(KafkaClients.NAME)
                                                            && !log.positions().isEmpty());
                        });
    }

    private void operate() throws InterruptedException {
        Random random = new Random(settings.seed());
        while (context.pause(OPERATOR_PAUSE_MILLIS)) {
            synchronized (operator) {
                List<LogInfo> settled =
                        operator.list().stream().filter(PartitionOperator::isWhole).toList();
                if (!settled.isEmpty()) {
                    change(settled.get(random.nextInt(settled.size())), random);
                }
            }
        }
    }

    // With three nodes every move is refused.
    private void change(LogInfo log, Random random) {
        String from = log.getCopies(random.nextInt(log.getCopiesCount())).getNode();
        try {
            if (random.nextInt(3) == 0) {
                operator.retainFor(log.getName(), random.nextInt(30, 1000));
                context.figures().count("retentions of partitions changed");
                context.history().note(log.getName() + " has another retention");
            } else {
                var _ = operator.client().logs().move(log.getName(), from, Optional.empty());
                context.figures().count("replicas of partitions moved");
                context.history().note("%s leaves %s".formatted(log.getName(), from));
            }
        } catch (CommitLogException | IllegalArgumentException | IllegalStateException _) {
            // no majority, the log is deleted or is that of the groups, or no node is free
        }
    }

    /// Waits until every log has a leader and three copies that vote. Says what is wrong otherwise.
    Optional<String> awaitWhole() throws InterruptedException {
        return writers.isEmpty()
                ? Optional.empty()
                : operator.await(all ->
                        all.size() == count() && all.stream().allMatch(PartitionOperator::isWhole));
    }

    /// Checks that the writers have advanced while no two of a log's three nodes were sick.
    void checkAdvances() {
        List<Sickness.Period> promised =
                context.sickness().oneSickAtMost().stream()
                        .filter(period -> period.end() > startedAt)
                        .map(period ->
                                new Sickness.Period(
                                        Math.max(startedAt, period.start()), period.end()))
                        .toList();
        for (PartitionWriter writer : writers) {
            writer.advances()
                    .violations(promised, context.patience().time())
                    .forEach(violations::add);
            context.figures()
                    .raise(
                            "longest stall of a partition while one node at most was sick, ms",
                            writer.advances().longestStall(promised).toMillis());
        }
    }
}
