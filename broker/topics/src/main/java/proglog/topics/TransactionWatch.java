package proglog.topics;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Deadline;
import proglog.background.BackgroundThread;
import proglog.grpc.Failures;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.Routes;
import proglog.topics.transactions.TransactionCoordinator;
import proglog.topics.v1.Marker;
import proglog.topics.v1.OpenTransaction;

/// Lets time pass for transactions. Not thread-safe.
///
/// It ticks the coordinator, which ends every transaction that it knows. A restore or a recovery
/// can leave one open that the coordinator does not know, or takes for complete. So the leader of a
/// partition also asks about each transaction that stays open for some seconds.
final class TransactionWatch {

    static final Duration TICK = Duration.ofMillis(100);

    private static final Duration ASKING = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Routes routes;
    private final TransactionRoutes calls;
    private final Set<Replica> asking = ConcurrentHashMap.newKeySet();
    private Set<Marker> seen = Set.of();
    private Deadline next = Deadline.after(ASKING);

    TransactionWatch(Routes routes, TransactionRoutes calls) {
        this.routes = routes;
        this.calls = calls;
    }

    void tick() {
        calls.led().ifPresent(TransactionCoordinator::tick);
        if (next.hasPassed()) {
            next = Deadline.after(ASKING);
            Set<Marker> now = new HashSet<>();
            routes.reconciler().awake().stream()
                    .filter(replica -> replica.partition().leads())
                    .forEach(replica -> look(replica, now));
            seen = now;
        }
    }

    private void look(Replica replica, Set<Marker> now) {
        var open =
                replica.partition().transactions().open().stream()
                        .map(OpenTransaction::getBegin)
                        .toList();
        now.addAll(open);
        var lasting = open.stream().filter(seen::contains).toList();
        if (!lasting.isEmpty() && asking.add(replica)) {
            BackgroundThread.once("log-transaction", () -> resolve(replica, lasting));
        }
    }

    // After a failure the next look retries.
    private void resolve(Replica replica, List<Marker> lasting) {
        try {
            lasting.forEach(begin -> resolve(replica, begin, Deadline.after(PATIENCE)));
        } catch (StatusRuntimeException failure) {
            throw Failures.of(failure);
        } finally {
            asking.remove(replica);
        }
    }

    private void resolve(Replica replica, Marker open, Deadline deadline) {
        Marker outcome = calls.resolve(open, deadline);
        if (outcome.getKind() != Marker.Kind.KIND_BEGIN) {
            calls.end(replica, outcome, deadline);
        }
    }
}
