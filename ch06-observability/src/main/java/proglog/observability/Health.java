package proglog.observability;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// The health of a process: named checks, and whether all of them pass. Thread-safe.
///
/// *Live* means that the process needs no restart. An orchestrator restarts a process that is not
/// live, so add only checks that a restart can repair. *Ready* means that the process should get
/// requests: all checks pass, the process has [#started()], and it is not [#stopping()].
///
/// A check that takes longer than the timeout counts as failed.
public final class Health {

    /// Less than the second that Kubernetes waits for a probe.
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final Duration timeout;
    private final List<CheckRunner> live = new CopyOnWriteArrayList<>();
    private final List<CheckRunner> ready = new CopyOnWriteArrayList<>();
    private final List<Consumer<Boolean>> listeners = new CopyOnWriteArrayList<>();
    private volatile String phase = "starting"; // empty while the process serves
    private boolean told; // the state the listeners know; guarded by listeners

    /// Starts with no checks, and is not ready.
    public Health() {
        this(TIMEOUT);
    }

    /// Starts with no checks. Each check that is added may take up to `timeout`.
    public Health(Duration timeout) {
        this.timeout = timeout;
    }

    /// Adds a check that must pass for the process to be live, and to be ready.
    public Health addLive(String name, HealthCheck check) {
        CheckRunner runner = new CheckRunner(name, check);
        live.add(runner);
        ready.add(runner);
        return this;
    }

    /// Adds a check that must pass for the process to be ready.
    public Health addReady(String name, HealthCheck check) {
        ready.add(new CheckRunner(name, check));
        return this;
    }

    /// Marks the process as started. From now on it is ready when its checks pass.
    public void started() {
        phase = "";
        var _ = ready();
    }

    /// Marks the process as stopping. It will not become ready again.
    public void stopping() {
        phase = "stopping";
        tell(false);
    }

    /// Runs the liveness checks.
    public HealthReport live() {
        return run(live);
    }

    /// Runs all checks, and tells the listeners if the result has changed.
    public HealthReport ready() {
        List<HealthReport.Finding> findings = new ArrayList<>(run(ready).checks());
        findings.addFirst(new HealthReport.Finding("server", phase));
        HealthReport report = new HealthReport(findings);
        tell(report.holds());
        return report;
    }

    /// Tells `listener` whether the process is ready: now, and whenever [#ready()] finds a change.
    public void listen(Consumer<Boolean> listener) {
        synchronized (listeners) {
            listeners.add(listener);
            listener.accept(told);
        }
    }

    private HealthReport run(List<CheckRunner> checks) {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<CheckRunner> all = List.copyOf(checks);
        all.forEach(CheckRunner::begin);
        return new HealthReport(all.stream().map(check -> check.await(deadline, timeout)).toList());
    }

    private void tell(boolean isReady) {
        synchronized (listeners) {
            if (isReady != told && (phase.isEmpty() || !isReady)) {
                told = isReady;
                listeners.forEach(listener -> listener.accept(isReady));
            }
        }
    }
}
