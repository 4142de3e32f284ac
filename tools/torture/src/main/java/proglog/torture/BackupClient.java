package proglog.torture;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import proglog.OffsetRange;
import proglog.agent.Backup;
import proglog.cli.node.ProcessControl;
import proglog.loadbalance.Proglog;
import proglog.torture.transactions.RestoredTransactions;
import proglog.torture.transactions.TransactionLoad;

/// A client that takes backups of any node over a slow link, restores each into a node of its own,
/// and compares that node's logs, groups and transactions with what clients got. For one thread
/// only, but for [#awaitBackup].
final class BackupClient {

    private static final String PROMISE = "a backup that was written can be restored";
    private static final String LOG_CHANGED = "was deleted, moved or changed while it was sent";
    private static final int PAUSE_MILLIS = 30_000;
    private static final int QUICK_RUN_PAUSE_MILLIS = 180_000; // each restore starts two JVMs
    private static final int RETRY_MILLIS = 2_000;
    private static final int LAST_ATTEMPTS = 5;

    private final TortureCluster cluster;
    private final ChannelCredentials credentials;
    private final SlowLink link;
    private final DiskBudget budget;
    private final AtomicInteger failures = new AtomicInteger();
    private final int pauseMillis;
    private final Random random;
    private final ClientContext context;
    private final ViolationLog violations;
    private volatile boolean hasWritten; // written by the thread in run

    BackupClient(
            TortureCluster cluster,
            ChannelCredentials credentials,
            TortureSettings settings,
            ClientContext context,
            ViolationLog violations) {
        this.cluster = cluster;
        this.credentials = credentials;
        this.budget = settings.budget();
        this.pauseMillis = settings.faults().isPresent() ? QUICK_RUN_PAUSE_MILLIS : PAUSE_MILLIS;
        this.random = new Random(settings.seed());
        // A piece of a backup waits about as long as the writers take to fill one.
        this.link =
                new SlowLink(random, settings.timing().longest().dividedBy(50), new AtomicLong());
        this.context = context;
        this.violations = violations;
    }

    /// Takes backups until the run is over. Keeps those that broke a promise.
    ///
    /// @param transactions the transactional clients, once they run
    void run(Supplier<Optional<TransactionLoad>> transactions)
            throws IOException, InterruptedException {
        int pause = RETRY_MILLIS;
        for (int number = 1; context.pause(pause); number++) {
            TortureNode node = cluster.voters().get(random.nextInt(cluster.voters().size()));
            Path file = cluster.restored().logFile().resolveSibling(number + ".backup");
            long acknowledged = context.next();
            List<PartitionLedger.Expected> logs = context.ledger().expected();
            Optional<RestoredTransactions> committed =
                    transactions.get().map(TransactionLoad::beforeBackup);
            pause = RETRY_MILLIS;
            if (acknowledged > 0 && write(node, file)) {
                hasWritten = true;
                check(
                        file,
                        "backup %s of %s".formatted(number, node),
                        acknowledged,
                        logs.stream().filter(PartitionLedger.Expected::exists).toList(),
                        committed);
                pause = pauseMillis;
            }
        }
    }

    /// Waits until a backup has been written, which [#run] restores before it returns.
    boolean awaitBackup() throws InterruptedException {
        int enough = failures.get() + LAST_ATTEMPTS;
        var _ =
                context.patience()
                        .await(() -> hasWritten || failures.get() >= enough, this::progress);
        return hasWritten;
    }

    private List<?> progress() {
        return List.of(link.received().get() + failures.get());
    }

    // A new connection has a small window, and does not take the whole backup at once.
    private boolean write(TortureNode node, Path file) throws InterruptedException {
        long start = context.history().now();
        try (NodeConnections own = NodeConnections.open(List.of(node), credentials)) {
            var channel = ClientInterceptors.intercept(own.channel(1), link);
            String summary =
                    context.patience()
                            .call("the backup", () -> Backup.write(channel, file), this::progress);
            context.history()
                    .note(
                            "backup of %s, in %s ms: %s"
                                    .formatted(
                                            node,
                                            Duration.ofNanos(context.history().now() - start)
                                                    .toMillis(),
                                            summary));
            return true;
        } catch (ExecutionException | TimeoutException failure) {
            if (failure.getCause() instanceof RuntimeException undocumented) {
                throw undocumented;
            }
            failures.incrementAndGet();
            String why = "backup of %s: %s".formatted(node, failure.getMessage());
            context.history().note(why);
            context.figures().count("backups that failed");
            Duration taken = Duration.ofNanos(context.history().now() - start);
            if (context.sickness().haveAllBeenWell(taken.plusSeconds(5))
                    && !why.contains(LOG_CHANGED)) {
                violations.add("a healthy cluster can be backed up", why);
            }
            return false;
        }
    }

    private void check(
            Path file,
            String name,
            long acknowledged,
            List<PartitionLedger.Expected> logs,
            Optional<RestoredTransactions> transactions)
            throws IOException, InterruptedException {
        TortureNode node = cluster.restored();
        try {
            node.disk().wipe();
            Optional<String> failure = restore(node, file);
            if (failure.isEmpty()) {
                failure = read(node, name, acknowledged);
            }
            if (failure.isEmpty() && !logs.isEmpty()) {
                String target = "proglog:///%s:%s".formatted(node.host(), node.port());
                try (Proglog client = Proglog.connect(target, credentials)) {
                    failure =
                            new RestoredPartitions(client, context.figures(), context.patience())
                                    .compare(logs);
                }
            }
            if (failure.isEmpty() && transactions.isPresent()) {
                Map<String, Object> client = KafkaClients.settings(cluster, "root");
                client.put("bootstrap.servers", node.host() + ":" + KafkaClients.PORT);
                failure = transactions.get().compare(client);
            }
            if (failure.isPresent()) {
                violations.add(PROMISE, "%s: %s".formatted(name, failure.get()));
            } else {
                context.figures().count("backups restored and compared");
                Files.delete(file);
            }
        } finally {
            node.kill();
        }
    }

    private Optional<String> restore(TortureNode node, Path file)
            throws IOException, InterruptedException {
        Process process = node.restore(file);
        try (ProcessControl _ = ProcessControl.ofChild(process)) {
            Path files = node.disk().data().resolveSibling("");
            if (!context.patience()
                    .await(() -> !process.isAlive(), () -> List.of(DiskWatch.mebibytes(files)))) {
                return Optional.of("restore does not end");
            }
        }
        return process.exitValue() == 0
                ? Optional.empty()
                : Optional.of(Files.readAllLines(node.logFile()).getLast());
    }

    private Optional<String> read(TortureNode node, String name, long acknowledged)
            throws IOException, InterruptedException {
        node.start(NodeStarter.Mode.RESTORED);
        try (NodeConnections own = NodeConnections.open(List.of(node), credentials)) {
            if (!context.patience().await(() -> own.next(1).isPresent())) {
                return Optional.of("the restored node does not come up");
            }
            context.patience()
                    .await(
                            () -> own.next(1).orElse(0L) >= acknowledged,
                            () -> List.of(own.next(1)));
            OffsetRange all = new OffsetRange(0, own.next(1).orElse(0L));
            return shortfall(
                    RangeReading.of(
                            name, own.log(1)::stream, all, context.observed(), context.patience()),
                    acknowledged,
                    budget);
        }
    }

    /// What a restored log lacks, if its backup began when `acknowledged` records were.
    static Optional<String> shortfall(RangeReading restored, long acknowledged, DiskBudget budget) {
        if (restored.failure().isPresent()) {
            return restored.failure();
        }
        return restored.next() >= acknowledged
                        && budget.explains(restored.first(), restored.valueBytes())
                ? Optional.empty()
                : Optional.of(
                        "it has only the records [%s, %s), and %s were acknowledged before"
                                .formatted(restored.first(), restored.next(), acknowledged));
    }
}
