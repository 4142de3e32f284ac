package proglog.named;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import proglog.consensus.jraft.Quiescence;
import proglog.named.v1.CopyReport;
import proglog.named.v1.LogState;

/// Lets an open replica rest while nothing is due for it: its Raft member is quiescent, and no
/// thread of the node visits it. The reconciler's thread calls [#look].
///
/// Retention and compaction depend on the clock, so a replica with such records sets an alarm.
final class ReplicaRest {

    // The wall clock may be corrected meanwhile.
    private static final Duration LATEST_ALARM = Duration.ofHours(1);

    private final ReplicaContext node;
    private final Replica replica;
    private final Quiescence quiescence;
    private final long id;
    private long end; // at the last look
    private boolean isAlarmEarly; // by the same look
    private volatile boolean hasAllPeers;

    ReplicaRest(ReplicaContext node, Replica replica) {
        this.node = node;
        this.replica = replica;
        this.id = replica.state().getId();
        this.end = replica.end();
        this.quiescence = Quiescence.of(replica.replicated().engine());
        quiescence.onWake(() -> node.agenda().add(id));
    }

    boolean isResting() {
        return quiescence.isQuiescent();
    }

    /// Whether it rests, and all replicas of the partition were in sync at the last look.
    boolean isRestingWithAllPeers() {
        return isResting() && hasAllPeers;
    }

    void wake() {
        quiescence.wake();
    }

    /// Wakes the replica for the work of its alarm. An early alarm only makes [#look] read the
    /// clock.
    void onAlarm() {
        if (isAlarmEarly) {
            node.agenda().add(id);
        } else {
            wake();
        }
    }

    /// Lets the replica rest or wakes it, and returns whether it rests.
    boolean look(LogState partition) {
        long before = end;
        end = replica.end();
        if (end != before) {
            node.agenda().raise(id, Urgency.IN_USE);
        }
        // Retention may find expired records until the member is quiescent, so that comes last.
        if (end != before
                || !mayRest(partition)
                || !quiescence.quiesce(Rest.idle(node.urgency(partition)))
                || replica.mustTrim()) {
            wake();
            return false;
        }
        Optional<Instant> alarm =
                Stream.of(
                                replica.replicated().cleaning().nextExpiry(),
                                replica.cleaner().nextStep(),
                                replica.policyEnd())
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder());
        if (alarm.isPresent()) {
            Duration left = Duration.between(Instant.now(), alarm.get());
            isAlarmEarly = left.compareTo(LATEST_ALARM) > 0;
            node.agenda().rest(id, isAlarmEarly ? LATEST_ALARM : left);
        } else {
            node.agenda().forget(id);
        }
        replica.controller().rest();
        hasAllPeers = node.reports().replicas(partition).missing() == 0;
        return true;
    }

    // A leader asks the coordinator about a transaction that stays open.
    private boolean mayRest(LogState partition) {
        if (!replica.controller().isSettled() || !replica.cleaner().isSettled()) {
            return false;
        }
        CopyReport own = replica.report(false);
        return new Rest(node.reports().replicas(partition), node.name(), own).isAllowed()
                && (!own.getLeads() || replica.partition().transactions().open().isEmpty());
    }
}
