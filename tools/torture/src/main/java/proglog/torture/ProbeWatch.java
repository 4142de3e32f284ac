package proglog.torture;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import proglog.torture.progress.GrantedTime;
import proglog.torture.progress.Patience;

/// Checks that the readiness probes respond in time, whether with 200 or not. A probe counts once
/// its process has responded to an earlier one, and unless a fault excuses it. For many threads.
final class ProbeWatch {

    private static final String PROMISE = "a readiness probe responds in time";
    private static final int PAUSE_MILLIS = 500;

    private final ClientContext context;
    private final ViolationLog violations;
    private final AtomicLong changes = new AtomicLong(); // odd while probes are excused

    ProbeWatch(ClientContext context, ViolationLog violations) {
        this.context = context;
        this.violations = violations;
    }

    /// Runs the `faults` of `episode`. Meanwhile no probe counts, unless they only end processes.
    void during(Episode episode, Fault.Step faults) throws IOException, InterruptedException {
        int change = episode.faults().stream().allMatch(one -> one.kind().onlyRestarts()) ? 0 : 1;
        changes.addAndGet(change);
        try {
            faults.run();
        } finally {
            changes.addAndGet(change);
        }
    }

    /// Probes `node` until the run is over, and reports its slowest probe if that exceeds
    /// `elapsedLimit`. Without that limit, it counts granted time.
    void run(TortureNode node, Optional<Duration> elapsedLimit) throws InterruptedException {
        Duration limit = elapsedLimit.orElse(Patience.RESPONSE);
        LongSupplier clock =
                elapsedLimit.isPresent() ? context.history()::now : context.patience().time()::now;
        Duration slowest = Duration.ZERO;
        boolean hasResponded = false;
        while (context.pause(PAUSE_MILLIS)) {
            long before = changes.get();
            long start = clock.getAsLong();
            try {
                var _ =
                        ClusterObserver.probe(
                                node, limit.multipliedBy(GrantedTime.MAX_SLOWDOWN + 1L));
            } catch (SocketTimeoutException _) {
                // The probe counts with the time that it has waited.
            } catch (IOException _) {
                hasResponded = false; // the process has ended, or is starting
                continue;
            }
            Duration taken = Duration.ofNanos(clock.getAsLong() - start);
            if (hasResponded && before % 2 == 0 && changes.get() == before) {
                note(node, taken, limit);
                slowest = taken.compareTo(slowest) > 0 ? taken : slowest;
            }
            hasResponded = true;
        }
        if (slowest.compareTo(limit) > 0) {
            violations.add(
                    PROMISE,
                    "%s took %s ms, and the limit is %s s"
                            .formatted(node, slowest.toMillis(), limit.toSeconds()));
        }
    }

    private void note(TortureNode node, Duration taken, Duration limit) {
        context.figures().count("readiness probes");
        context.figures().raise("slowest readiness probe, ms", taken.toMillis());
        if (taken.compareTo(limit) > 0) {
            context.figures().count("readiness probes that were late");
            context.history().note("the probe of %s took %s ms".formatted(node, taken.toMillis()));
        }
    }
}
