package proglog.named;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.CommitLogException;
import proglog.Deadline;
import proglog.named.v1.Marker;
import proglog.named.v1.OpenTransaction;

/// Lets time pass for transactions. Not thread-safe.
///
/// It ticks the coordinator, which ends every transaction that it knows. A restore or a recovery
/// can leave one open that the coordinator does not know, or takes for complete. So the leader of a
/// partition also asks about each transaction that stays open for some seconds.
final class TransactionWatch {

    static final Duration TICK = Duration.ofMillis(100);

    private static final Logger logger = LoggerFactory.getLogger(TransactionWatch.class);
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
        try {
            look();
        } catch (RuntimeException failure) { // a replica may close meanwhile
            logger.debug("the transactions could not be checked", failure);
        }
    }

    private void look() {
        if (routes.node().catalogue().state().getFormat() < ClusterFormat.TRANSACTIONS) {
            return;
        }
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
            Thread.ofVirtual()
                    .name("log-transaction")
                    .start(() -> {
                        try {
                            lasting.forEach(
                                    begin -> resolve(replica, begin, Deadline.after(PATIENCE)));
                        } catch (CommitLogException
                                | StatusRuntimeException failure) { // the next look retries
                            logger.debug(
                                    "the coordinator was not asked about a transaction", failure);
                        } finally {
                            asking.remove(replica);
                        }
                    });
        }
    }

    private void resolve(Replica replica, Marker open, Deadline deadline) {
        Marker outcome = calls.resolve(open, deadline);
        if (outcome.getKind() != Marker.Kind.KIND_BEGIN) {
            replica.replicated().markers().end(outcome, deadline);
        }
    }
}
