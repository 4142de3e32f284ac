package proglog.topics.decisions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;

/// Schedules the core's polls of its replicas, by their ids, and the announcements of the result to
/// other nodes. Not thread-safe.
///
/// On busy CPUs, polling a thousand replicas takes seconds. So the dirty replicas are polled in
/// batches, and those in use come first. While many replicas lack a leader, batches and
/// announcements come less often: several events then share a poll, and votes and first entries
/// share their messages.
public final class Agenda {

    public static final Duration PERIOD = Duration.ofMillis(500);
    static final int BATCH_SIZE = 64;

    private static final int FEW = 8;
    private static final long PAUSE_PER_LEADERLESS_NANOS = 250_000;
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
    private static final int MAX_EXTRA_MILLIS = 2500;

    private record Alarm(long nanos, long id) {}

    private final Lanes lanes;
    private final Set<Long> awake = new HashSet<>();
    private final Set<Long> leaderless = new HashSet<>(); // or not open
    private final Set<Long> waitingCandidates = new TreeSet<>();
    private final Set<Long> interimLeaders = new TreeSet<>();
    private final Set<Long> handingOver = new HashSet<>();
    private final SequencedSet<Long> urgent = new LinkedHashSet<>();
    private final SequencedSet<Long> dirty = new LinkedHashSet<>();
    private final Map<Long, Alarm> alarmOf = new HashMap<>();
    private final NavigableSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::nanos).thenComparingLong(Alarm::id));
    private long batchNanos; // no batch begins earlier
    private boolean hasChanges;
    private boolean hasUrgentChanges;

    Agenda(Lanes lanes) {
        this.lanes = lanes;
    }

    /// Records the state of a replica, on which the periods and pauses depend.
    void update(long id, boolean isAwake, boolean isLeaderless, boolean isWaitingCandidate) {
        put(awake, id, isAwake);
        put(leaderless, id, isLeaderless);
        put(waitingCandidates, id, isWaitingCandidate);
    }

    void setInterimLeader(long id, boolean isInterimLeader) {
        put(interimLeaders, id, isInterimLeader);
    }

    /// Records whether the node's stop waits for a transfer of the replica's leadership.
    void setHandingOver(long id, boolean isHandingOver) {
        put(handingOver, id, isHandingOver);
    }

    /// The replica is deleted.
    void remove(long id) {
        cancelAlarm(id);
        interimLeaders.remove(id);
        handingOver.remove(id);
    }

    int leaderlessCount() {
        return leaderless.size();
    }

    /// A read-only view of the replicas that wait for their turn to start an election.
    Set<Long> waitingCandidates() {
        return Collections.unmodifiableSet(waitingCandidates);
    }

    /// A read-only view of the leaders that wait for their preferred leader's node to recover.
    Set<Long> interimLeaders() {
        return Collections.unmodifiableSet(interimLeaders);
    }

    /// A read-only view of the replicas for which the node's stop waits.
    Set<Long> handingOver() {
        return Collections.unmodifiableSet(handingOver);
    }

    /// Queues the replica for a poll. One that is dirty already keeps its place.
    void markDirty(long id, boolean isUrgent) {
        if (isUrgent) {
            dirty.remove(id);
            urgent.add(id);
        } else if (!urgent.contains(id)) {
            dirty.add(id);
        }
    }

    /// Removes and returns the dirty replicas to poll at `nanos`; none if no batch is due.
    List<Long> takeBatch(long nanos) {
        List<Long> ids = new ArrayList<>();
        if (nanos >= batchNanos && (!urgent.isEmpty() || !dirty.isEmpty())) {
            ids.addAll(urgent);
            urgent.clear();
            for (int taken = 0; taken < BATCH_SIZE && !dirty.isEmpty(); taken++) {
                ids.add(dirty.removeFirst());
            }
            long pause =
                    isStartingMany()
                            ? MAX_PAUSE_NANOS
                            : PAUSE_PER_LEADERLESS_NANOS * leaderless.size();
            batchNanos = nanos + (dirty.isEmpty() ? Math.min(pause, MAX_PAUSE_NANOS) : 0);
        }
        return ids;
    }

    /// How long a replica that is awake goes without a poll. Urgent changes arrive as events, so
    /// the period of unused replicas grows with their number.
    Duration period(Urgency urgency) {
        return PERIOD.plusMillis(
                urgency == Urgency.IN_USE ? 0 : Math.min(awake.size(), MAX_EXTRA_MILLIS));
    }

    /// Replaces the replica's alarm.
    void setAlarm(long id, long nanos) {
        cancelAlarm(id);
        Alarm alarm = new Alarm(nanos, id);
        alarmOf.put(id, alarm);
        alarms.add(alarm);
    }

    boolean hasAlarm(long id) {
        return alarmOf.containsKey(id);
    }

    void cancelAlarm(long id) {
        Alarm alarm = alarmOf.remove(id);
        if (alarm != null) {
            alarms.remove(alarm);
        }
    }

    /// Removes the alarms that have expired, and returns their replicas.
    List<Long> takeExpiredAlarms(long nanos) {
        List<Long> ids = new ArrayList<>();
        while (!alarms.isEmpty() && alarms.first().nanos() <= nanos) {
            ids.add(alarms.first().id());
            cancelAlarm(ids.getLast());
        }
        return ids;
    }

    /// Notes that a replica has changed in a way that other nodes wait for.
    void requestAnnouncement(boolean isUrgent) {
        hasChanges = true;
        hasUrgentChanges |= isUrgent;
    }

    /// Whether the node announces its report now. Otherwise the other nodes learn of the change
    /// when they next poll the report.
    boolean takeAnnouncement() {
        boolean isDue = isAnnouncementDue();
        hasChanges &= !isDue;
        hasUrgentChanges = false;
        return isDue;
    }

    private boolean isAnnouncementDue() {
        return hasUrgentChanges || (hasChanges && !isStartingMany());
    }

    private boolean isStartingMany() {
        return leaderless.size() > FEW && lanes.areStartingReplicas();
    }

    /// When the next batch, alarm or announcement is due.
    long nextNanos() {
        long batch = urgent.isEmpty() && dirty.isEmpty() ? Long.MAX_VALUE : batchNanos;
        return isAnnouncementDue()
                ? 0
                : Math.min(batch, alarms.isEmpty() ? batch : alarms.first().nanos());
    }

    private static void put(Set<Long> set, long id, boolean isMember) {
        var _ = isMember ? set.add(id) : set.remove(id);
    }
}
