package proglog.topics;

import io.grpc.BindableService;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.Deadline;
import proglog.consensus.ConsensusConfig;
import proglog.consensus.jraft.JRaftGroups;
import proglog.security.Authorizer;
import proglog.storage.SegmentedLogConfig;
import proglog.storage.SteadyTime;
import proglog.topics.catalogue.AgeClock;
import proglog.topics.catalogue.CleanupPolicy;
import proglog.topics.catalogue.TimeText;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.replicas.Replica;
import proglog.topics.replicas.ReplicaContext;
import proglog.topics.replicas.Routes;

/// A running node's part in deletion by age. It starts the [AgeClock] after a restore, gives the
/// default log its age limit, and knows how long groups keep their offsets. Thread-safe; one thread
/// calls [#tick].
public final class Expiry {

    static final Duration TICK = Duration.ofMillis(500);

    private static final Logger logger = LoggerFactory.getLogger(Expiry.class);

    private final Routes routes;
    private final ReplicaContext node;
    private volatile OffsetsRetention offsetsRetention = OffsetsRetention.DEFAULT;
    private Duration defaultLogAge = Duration.ZERO; // that its engine has got; by tick
    private long lastReached; // by tick
    private Optional<Instant> loggedHold = Optional.empty(); // by tick

    Expiry(Routes routes) {
        this.routes = routes;
        this.node = routes.node();
    }

    /// How long a group without members keeps its offsets.
    public OffsetsRetention offsetsRetention() {
        return offsetsRetention;
    }

    /// Sets that time; zero is no limit. Call this before Kafka's port opens.
    public void retainOffsets(Duration time) {
        offsetsRetention = new OffsetsRetention(time);
    }

    /// The service `named.v1.Expiry`, which asks `rules` whether a caller may change the hold.
    public BindableService service(Authorizer rules) {
        return new ExpiryService(node, rules);
    }

    // A node that starts or joins replays the entries from before the restore, so it knows of the
    // hold only once its catalogue is current.
    void tick() {
        if (!routes.reconciler().isCurrent()) {
            return;
        }
        AgeClock clock = node.catalogue().ageClock();
        long now = node.clock().millis();
        long reached = node.clock().reached().toEpochMilli();
        limitDefaultLog(clock.limit(node.config().retainAge(), reached));
        wakeAfterJump(reached);
        if (clock.isStopped()) {
            var _ = ExpiryService.edit(node, one -> one.started(now), Deadline.never());
        } else {
            log(clock.heldUntil(now));
        }
    }

    // The alarms of quiescent replicas follow the monotonic clock.
    private void wakeAfterJump(long reached) {
        if (lastReached > 0 && reached - lastReached > SteadyTime.TOLERANCE.toMillis()) {
            for (Replica replica : routes.reconciler().replicas()) {
                CleanupPolicy policy = replica.replicated().policy();
                if (policy.isLimited() || policy.compacts()) {
                    replica.wake();
                }
            }
        }
        lastReached = reached;
    }

    private void limitDefaultLog(Duration age) {
        ConsensusConfig config = node.config();
        if (!config.retainAge().equals(SegmentedLogConfig.FOREVER) && !age.equals(defaultLogAge)) {
            JRaftGroups.changeRetention(
                    node.admission().defaultLog(), config.withRetention(config.retainBytes(), age));
            defaultLogAge = age;
        }
    }

    private void log(Optional<Instant> hold) {
        if (hold.equals(loggedHold)) {
            return;
        }
        loggedHold = hold;
        if (hold.isPresent()) {
            logger.info(
                    "all deletion by age waits until {}; proglog topic expiry extends or releases"
                            + " this hold",
                    TimeText.of(hold.get()));
        } else {
            logger.info("the hold on deletion by age has ended");
        }
    }
}
