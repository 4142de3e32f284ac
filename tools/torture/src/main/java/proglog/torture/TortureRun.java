package proglog.torture;

import io.grpc.ChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import proglog.Deadline;
import proglog.grpc.cli.StatusLine;
import proglog.loadbalance.Proglog;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;
import proglog.torture.progress.Patience;
import proglog.torture.progress.RunQueue;

/// A complete run: starts a cluster and clients, runs one episode of faults after the other, and
/// checks the final logs. For one thread only.
final class TortureRun {

    private static final Duration BETWEEN = Duration.ofSeconds(5);

    private final TortureSettings settings;
    private final FaultSchedule schedule;
    private final TortureCluster cluster;
    private final ClientContext context;
    private final StatusLine progress;
    private final ClusterObserver observer;
    private final ViolationLog violations;
    private final Proglog library;
    private final ChannelCredentials credentials;
    private final RecoveryWatch recovery;
    private final PartitionClients named;
    private final FaultInjector injector;
    private final Growth growth;
    private final ProbeWatch probes;
    private final List<FinishedFault> finishedFaults = new ArrayList<>();

    private TortureRun(
            TortureSettings settings,
            FaultSchedule schedule,
            TortureCluster cluster,
            ClientContext context,
            Proglog library,
            ChannelCredentials credentials,
            StatusLine progress) {
        this.settings = settings;
        this.schedule = schedule;
        this.cluster = cluster;
        this.context = context;
        this.progress = progress;
        this.violations = new ViolationLog(cluster, context.history());
        this.observer = new ClusterObserver(cluster, context, violations);
        this.library = library;
        this.credentials = credentials;
        PartitionOperator operator =
                new PartitionOperator(
                        cluster, credentials, library, context.history(), context.patience());
        this.recovery =
                new RecoveryWatch(settings, cluster, observer, context.history(), violations);
        this.named =
                new PartitionClients(settings, cluster, operator, recovery, context, violations);
        this.injector =
                new FaultInjector(cluster, observer, recovery, operator, context, violations);
        this.growth = new Growth(cluster, observer, recovery, operator, context, violations);
        this.probes = new ProbeWatch(context, violations);
    }

    /// Executes the run; its files are in `directory`.
    static TortureReport of(
            TortureSettings settings,
            Path directory,
            Capabilities capabilities,
            StatusLine progress)
            throws IOException, InterruptedException {
        FaultSchedule schedule = settings.schedule(capabilities);
        Instant began = Instant.now();
        try (TortureCluster cluster = TortureCluster.prepare(settings, directory, capabilities);
                MutualTls tls = MutualTls.open(TlsFiles.in(cluster.certificates(), "root"));
                NodeConnections connections = NodeConnections.open(cluster.all(), tls.client());
                Proglog library = Proglog.connect(cluster.target(), tls.client());
                History history = History.open(directory.resolve("history.log"));
                RunQueue queue = RunQueue.start(history::now)) {
            Sickness sickness = new Sickness(settings.nodes(), history::now);
            ClientContext context =
                    new ClientContext(
                            connections,
                            history,
                            sickness,
                            new Patience(queue.time(), settings.recoveryTimeout()));
            TortureRun run =
                    new TortureRun(
                            settings, schedule, cluster, context, library, tls.client(), progress);
            run.perform();
            run.scanServerLogs();
            return TortureReport.of(
                    settings,
                    capabilities,
                    began,
                    context,
                    run.finishedFaults,
                    run.recovery.measured(),
                    run.violations.all());
        }
    }

    private void perform() throws IOException, InterruptedException {
        progress.show("starting %s nodes".formatted(settings.nodes()));
        for (TortureNode node : cluster.voters()) {
            context.sickness().begins(node.name());
            node.start();
        }
        try (ClientThreads clients =
                ClientThreads.start(context, library, settings.seed(), settings.timing())) {
            observer.awaitStart();
            boolean isWell = hasRecovered("the start") && torture(clients);
            checkAdvances();
            progress.show("reading every log");
            clients.finish();
            if (isWell) {
                named.checkIdlePartitions();
            }
            for (Throwable failure : clients.failures()) {
                violations.add("clients get only documented errors", String.valueOf(failure));
            }
        }
        if (context.acknowledged() > 0) {
            new FinalCheck(settings, cluster, observer, context, violations).run();
        }
    }

    /// Returns whether the cluster has recovered from the last fault.
    private boolean torture(ClientThreads clients) throws IOException, InterruptedException {
        var disks = new DiskWatch(cluster.voters(), settings.budget(), context, violations);
        var backups = new BackupClient(cluster, credentials, settings, context, violations);
        clients.add("disks", disks::run);
        named.start(clients);
        if (settings.isJRaft()) {
            clients.add(
                    "backups",
                    () -> {
                        named.awaitCommit();
                        backups.run(named::transactions);
                    });
        }
        boolean goesOn = (settings.former().isEmpty() || upgrade()) && injectFaults(clients);
        if (goesOn && settings.isJRaft() && !backups.awaitBackup()) {
            violations.add("a healthy cluster can be backed up", "no backup in the whole run");
        }
        return goesOn;
    }

    private boolean injectFaults(ClientThreads clients) throws IOException, InterruptedException {
        if (settings.watchesProbes()) {
            watchProbes(clients);
        }
        try (var _ = BusyCores.start(settings.strain().busyPerCore())) {
            boolean goesOn = true;
            if (settings.grows()) {
                progress.show("growing to %s nodes".formatted(Growth.NODES));
                goesOn = growth.run(clients, () -> run(schedule.next()), this::hasRecovered);
            }
            while (goesOn && !isOver()) {
                int left = settings.faults().orElse(Integer.MAX_VALUE) - finishedFaults.size();
                goesOn = run(schedule.next().limit(left));
            }
            return goesOn;
        }
    }

    private void watchProbes(ClientThreads clients) {
        for (TortureNode node : cluster.voters()) {
            clients.add("probe of " + node, () -> probes.run(node, settings.strain().probeLimit()));
        }
    }

    private boolean upgrade() throws IOException, InterruptedException {
        try (var _ = BrokerIdWatch.start(cluster, context.figures(), violations)) {
            return run(schedule.next(EpisodePlan.upgrade(settings.timing().longest())));
        }
    }

    private boolean isOver() {
        return settings.faults()
                .map(faults -> finishedFaults.size() >= faults)
                .orElse(context.history().now() >= settings.time().toNanos());
    }

    private boolean run(Episode episode) throws IOException, InterruptedException {
        named.rest();
        long enough = context.acknowledged() + episode.before();
        Deadline rested = Deadline.after(BETWEEN);
        observer.awaitSupervised(
                () -> context.acknowledged() >= enough || rested.hasPassed(), List::of);
        progress.show("fault " + episode);
        long start = context.history().now();
        EpisodeRunner runner = new EpisodeRunner(cluster, observer, context, injector);
        probes.during(episode, () -> runner.run(episode));
        long reverted = context.history().now();
        boolean goesOn = measureRecovery("fault " + episode);
        for (Fault fault : episode.faults()) {
            finishedFaults.add(new FinishedFault(fault, start, reverted, context.history().now()));
        }
        return goesOn;
    }

    private boolean measureRecovery(String after) throws IOException, InterruptedException {
        long healed = context.history().now();
        var mark =
                ServerLogMark.atEndOf(cluster.voters().stream().map(TortureNode::logFile).toList());
        boolean isWell = recovery.measure(after) && hasRecovered(after);
        if (settings.logs() > 0) {
            mark.symptomsSince()
                    .forEach((symptom, lines) ->
                            context.figures()
                                    .add("server logs during recoveries: " + symptom, lines));
            if (isWell) {
                long millis = Duration.ofNanos(context.history().now() - healed).toMillis();
                context.figures()
                        .raise("longest recovery until every partition is in sync, ms", millis);
            }
        }
        return isWell;
    }

    /// Whether appends are acknowledged, and every node runs, has all records, and votes.
    private boolean hasRecovered(String after) throws IOException, InterruptedException {
        if (!observer.awaitAppends(2)) {
            violations.add("appends continue after recovery", "not after " + after);
            violations.dumpThreads();
            return false;
        }
        for (TortureNode node : cluster.voters()) {
            if (!observer.awaitCaughtUp(node) || !observer.awaitVoter(node, true)) {
                String state = node.isRunning() ? "is behind or has no vote" : "has ended";
                violations.add(
                        "every node catches up", "%s %s after %s".formatted(node, state, after));
                violations.dumpThreads();
                return false;
            }
        }
        Optional<String> sickLogs = named.awaitWhole();
        if (sickLogs.isPresent()) {
            violations.add(
                    "every partition gets its replicas back",
                    "after %s: %s".formatted(after, sickLogs.get()));
            violations.dumpThreads();
            return false;
        }
        cluster.voters().forEach(node -> context.sickness().ends(node.name()));
        context.history().note("all is well");
        return true;
    }

    private void checkAdvances() {
        named.checkAdvances();
        List<Sickness.Period> promised = context.sickness().majorityWell();
        for (Advances advances : context.advances()) {
            advances.violations(promised, context.patience().time()).forEach(violations::add);
            context.figures()
                    .raise(
                            "longest stall of %s while a majority was well, ms"
                                    .formatted(advances.client()),
                            advances.longestStall(promised).toMillis());
        }
    }

    private void scanServerLogs() throws IOException {
        var scan =
                new ServerLogScan(
                        finishedFaults.stream()
                                .map(one -> one.fault().kind())
                                .collect(Collectors.toSet()));
        for (TortureNode node : cluster.all()) {
            scan.read(node);
        }
        scan.read(cluster.restored());
        scan.violations().forEach(violations::add);
    }
}
