package proglog.named;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Decides when the core looks at which replica, by their ids, and when other nodes hear of the
/// result. Not thread-safe.
///
/// On busy CPUs, a look at each of a thousand replicas takes seconds. So a pass takes only some,
/// and begins with those in use. While many replicas lack a leader, passes and announcements come
/// less often: several events then share a look, and votes and first entries share their messages.
final class Agenda {

    static final Duration PERIOD = Duration.ofMillis(500);
    static final int PASS = 64;

    private static final int FEW = 8;
    private static final long PAUSE_PER_LEADERLESS_NANOS = 250_000;
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(100).toNanos();
    private static final int MAX_EXTRA_MILLIS = 2500;

    private record Alarm(long nanos, long id) {}

    final Set<Long> awake = new HashSet<>();
    final Set<Long> leaderless = new HashSet<>(); // or not open
    final SortedSet<Long> inLine = new TreeSet<>(); // for their turn as candidates
    final SortedSet<Long> standIns = new TreeSet<>(); // leaders that wait for a node's recovery
    final Set<Long> handingOver = new HashSet<>();

    private final Lanes lanes;
    private final SequencedSet<Long> urgent = new LinkedHashSet<>();
    private final SequencedSet<Long> due = new LinkedHashSet<>();
    private final Map<Long, Alarm> alarmOf = new HashMap<>();
    private final NavigableSet<Alarm> alarms =
            new TreeSet<>(Comparator.comparingLong(Alarm::nanos).thenComparingLong(Alarm::id));
    private long passNanos; // no pass begins earlier
    private boolean hasNews;
    private boolean hasUrgentNews;

    Agenda(Lanes lanes) {
        this.lanes = lanes;
    }

    /// Makes a look due. A replica that waits already keeps its place.
    void add(long id, boolean isUrgent) {
        if (isUrgent) {
            due.remove(id);
            urgent.add(id);
        } else if (!urgent.contains(id)) {
            due.add(id);
        }
    }

    /// The replicas of the pass that begins at `nanos`, if one does.
    List<Long> pass(long nanos) {
        List<Long> ids = new ArrayList<>();
        if (nanos >= passNanos && (!urgent.isEmpty() || !due.isEmpty())) {
            ids.addAll(urgent);
            urgent.clear();
            for (int taken = 0; taken < PASS && !due.isEmpty(); taken++) {
                ids.add(due.removeFirst());
            }
            long pause =
                    isGrowing() ? MAX_PAUSE_NANOS : PAUSE_PER_LEADERLESS_NANOS * leaderless.size();
            passNanos = nanos + (due.isEmpty() ? Math.min(pause, MAX_PAUSE_NANOS) : 0);
        }
        return ids;
    }

    /// How long a replica that is awake goes without a look. Events bring what is pressing, so many
    /// replicas that no client uses get fewer looks each.
    Duration period(Urgency urgency) {
        return PERIOD.plusMillis(
                urgency == Urgency.IN_USE ? 0 : Math.min(awake.size(), MAX_EXTRA_MILLIS));
    }

    /// Replaces the replica's alarm.
    void alarm(long id, long nanos) {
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

    /// Removes the alarms that have passed, and returns their replicas.
    List<Long> alarmed(long nanos) {
        List<Long> ids = new ArrayList<>();
        while (!alarms.isEmpty() && alarms.first().nanos() <= nanos) {
            ids.add(alarms.first().id());
            cancelAlarm(ids.getLast());
        }
        return ids;
    }

    /// Notes a change of a replica for which other nodes wait.
    void addNews(boolean isUrgent) {
        hasNews = true;
        hasUrgentNews |= isUrgent;
    }

    /// Whether the node announces its report now. Otherwise the next poll brings the news.
    boolean takeNews() {
        boolean isDue = areNewsDue();
        hasNews &= !isDue;
        hasUrgentNews = false;
        return isDue;
    }

    private boolean areNewsDue() {
        return hasUrgentNews || (hasNews && !isGrowing());
    }

    private boolean isGrowing() {
        return leaderless.size() > FEW && lanes.areStartingReplicas();
    }

    /// When the next pass, alarm or announcement is due.
    long nextNanos() {
        long pass = urgent.isEmpty() && due.isEmpty() ? Long.MAX_VALUE : passNanos;
        return areNewsDue() ? 0 : Math.min(pass, alarms.isEmpty() ? pass : alarms.first().nanos());
    }

    /// Makes `id` a member of `set`, or none.
    static void put(Set<Long> set, long id, boolean isMember) {
        var _ = isMember ? set.add(id) : set.remove(id);
    }
}
