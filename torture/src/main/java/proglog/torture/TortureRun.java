package proglog.torture;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.grpc.StatusLine;
import proglog.security.MutualTls;
import proglog.security.TlsFiles;

/// A complete run: starts a cluster and clients, injects one fault after the other, and checks the
/// final logs. For one thread only.
final class TortureRun {

    private static final Duration BETWEEN = Duration.ofSeconds(5);
    static final Duration START =
            Duration.ofSeconds(60); // for all processes to start, on a busy machine
    private static final int LAST_WRITER = 999; // odd, so it has a producer id

    private final TortureSettings settings;
    private final FaultSchedule schedule;
    private final TortureCluster cluster;
    private final ClientContext context;
    private final StatusLine progress;
    private final ClusterObserver observer;
    private final ViolationLog violations;
    private final List<FinishedFault> finishedFaults = new ArrayList<>();

    private TortureRun(
            TortureSettings settings,
            FaultSchedule schedule,
            TortureCluster cluster,
            ClientContext context,
            StatusLine progress) {
        this.settings = settings;
        this.schedule = schedule;
        this.cluster = cluster;
        this.context = context;
        this.progress = progress;
        this.observer = new ClusterObserver(cluster, context);
        this.violations = new ViolationLog(cluster, context.history());
    }

    /// Executes the run; its files are in `directory`.
    static TortureReport of(
            TortureSettings settings,
            Path directory,
            Capabilities capabilities,
            StatusLine progress)
            throws IOException, InterruptedException {
        List<FaultKind> kinds =
                FaultKind.possibleWith(capabilities.can()).stream()
                        .filter(settings.kinds()::contains)
                        .toList();
        FaultSchedule schedule = FaultSchedule.of(settings.seed(), kinds, settings.timing());
        Instant began = Instant.now();
        try (TortureCluster cluster = TortureCluster.prepare(settings, directory, capabilities);
                MutualTls tls = MutualTls.open(TlsFiles.in(cluster.certificates(), "root"));
                NodeConnections connections = NodeConnections.open(cluster.all(), tls.client());
                History history = History.open(directory.resolve("history.log"))) {
            ClientContext context = new ClientContext(connections, history);
            TortureRun run = new TortureRun(settings, schedule, cluster, context, progress);
            run.perform();
            return TortureReport.of(
                    settings,
                    capabilities,
                    began,
                    history,
                    run.finishedFaults,
                    run.violations.all());
        }
    }

    private void perform() throws IOException, InterruptedException {
        progress.show("starting %s nodes".formatted(settings.nodes()));
        for (TortureNode node : cluster.voters()) {
            node.start();
        }
        try (ClientThreads clients =
                ClientThreads.start(context, settings.seed(), settings.timing())) {
            observer.awaitAllCaughtUp(START);
            boolean goesOn = hasRecovered("the start");
            while (goesOn && !isOver()) {
                goesOn = next(schedule.next());
            }
            progress.show("reading every log");
            clients.finish();
            clients.failures()
                    .forEach(failure ->
                            violations.add(
                                    "clients get only documented errors", String.valueOf(failure)));
        }
        if (context.acknowledged() > 0) {
            check();
        }
    }

    private boolean isOver() {
        return settings.faults()
                .map(faults -> finishedFaults.size() >= faults)
                .orElse(context.history().now() >= settings.time().toNanos());
    }

    private boolean next(Fault fault) throws IOException, InterruptedException {
        observer.awaitAppends(fault.before(), BETWEEN);
        progress.show("fault " + fault);
        context.history().note("fault " + fault);
        long start = context.history().now();
        new FaultInjector(cluster, observer, context, violations).inject(fault);
        long reverted = context.history().now();
        context.history().note("healed " + fault.number());
        boolean goesOn = hasRecovered("fault " + fault);
        finishedFaults.add(new FinishedFault(fault, start, reverted, context.history().now()));
        return goesOn;
    }

    /// Whether all nodes run, appends are acknowledged, and every node has all records.
    private boolean hasRecovered(String after) throws IOException, InterruptedException {
        if (!observer.awaitAppends(2, settings.recoveryTimeout())) {
            violations.add("appends continue after recovery", "not after " + after);
            violations.dumpThreads();
            return false;
        }
        for (TortureNode node : cluster.voters()) {
            if (!observer.awaitCaughtUp(node, observer.withCopying(settings.recoveryTimeout()))) {
                String state = node.isRunning() ? "is behind" : "has ended";
                violations.add(
                        "every node catches up",
                        "%s %s after %s".formatted(node.name(), state, after));
                violations.dumpThreads();
                return false;
            }
        }
        return true;
    }

    private void check() throws IOException, InterruptedException {
        cluster.spare().kill();
        Operation.Append last = Writer.of(LAST_WRITER, settings.seed(), context).append(0, 1);
        if (!(last.outcome() instanceof Operation.Outcome.Acknowledged(long offset, var _))) {
            violations.add("appends continue after recovery", "not at the end: " + last);
            return;
        }
        observer.awaitAllCaughtUp(settings.recoveryTimeout());
        Map<String, Long> lengths = observer.lengths();
        Optional<FinalLog> log = Optional.empty();
        for (TortureNode node : cluster.voters()) {
            long length = lengths.getOrDefault(node.name(), offset + 1);
            FinalLog read = FinalLogReader.of(node, length, context, violations);
            log = Optional.of(log.orElse(read));
        }
        History history = context.history();
        Checker.check(
                        new Evidence(
                                history.appends(),
                                history.reads(),
                                log.orElseThrow(),
                                lengths,
                                context.observed().differences(),
                                context.observed().next()))
                .forEach(broken -> violations.add(broken.promise(), broken.evidence()));
    }
}
