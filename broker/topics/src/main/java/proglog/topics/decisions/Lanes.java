package proglog.topics.decisions;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import proglog.topics.decisions.Step.Lane;
import proglog.topics.decisions.Step.Work;

/// Decides which steps are in flight: a limited number in each lane, and the most urgent first. Not
/// thread-safe.
///
/// Under overload, a thousand steps at once would all time out, and begin again. A few at a time
/// finish. A step that runs longer than its lane's `stallNanos` no longer counts against the limit,
/// so that steps which hang block no others.
final class Lanes {

    private static final long SLOW_ELECTION_NANOS = 1_000_000_000;
    private static final int MIN_ELECTIONS = 2;

    private record Priority(Urgency urgency, long number) {}

    private static final Comparator<Priority> ORDER =
            Comparator.comparing(Priority::urgency).reversed().thenComparingLong(Priority::number);

    private static final class LaneState {
        final NavigableMap<Priority, Step> waiting = new TreeMap<>(ORDER);
        final Map<Long, Priority> priorities = new HashMap<>(); // by id
        final SequencedMap<Long, Long> running = new LinkedHashMap<>(); // by id, since when
    }

    private final Map<Lane, LaneState> states = new EnumMap<>(Lane.class);
    private final int minFilesLimit;
    private int filesLimit;
    private int electionsLimit = Lane.ELECTIONS.limit; // for partitions that are not in use
    private long halvedNanos;
    private boolean areFilesPaused;
    private long offers;

    Lanes(int cpus) {
        this.minFilesLimit = Math.min(cpus + 1, Lane.FILES.limit);
        this.filesLimit = minFilesLimit;
    }

    private LaneState state(Lane lane) {
        return states.computeIfAbsent(lane, _ -> new LaneState());
    }

    /// Queues `work`, replacing the step that is queued for `id`, unless a step is running for it.
    void offer(Lane lane, long id, Work work, Urgency urgency) {
        LaneState state = state(lane);
        if (!state.running.containsKey(id)) {
            Priority before = state.priorities.get(id);
            Priority priority = new Priority(urgency, before == null ? offers++ : before.number());
            cancel(lane, id);
            state.priorities.put(id, priority);
            state.waiting.put(priority, new Step(lane, id, work));
        }
    }

    /// Drops the step that is queued for `id`.
    void cancel(Lane lane, long id) {
        Priority priority = state(lane).priorities.remove(id);
        if (priority != null) {
            state(lane).waiting.remove(priority);
        }
    }

    /// Begins the steps for which there is room.
    void begin(long nanos, Consumer<Step> begun) {
        for (Lane lane : Lane.values()) {
            LaneState state = state(lane);
            while (!state.waiting.isEmpty() && hasRoom(lane, nanos)) {
                Step step = state.waiting.pollFirstEntry().getValue();
                state.priorities.remove(step.id());
                state.running.put(step.id(), nanos);
                begun.accept(step);
            }
        }
    }

    private boolean hasRoom(Lane lane, long nanos) {
        if ((lane == Lane.FILES && areFilesPaused) || (lane == Lane.BALANCE && areRecovering())) {
            return false;
        }
        int limit = limit(lane);
        SequencedMap<Long, Long> running = state(lane).running;
        return running.size() < limit
                || running.sequencedValues().reversed().stream()
                        .limit(limit)
                        .anyMatch(began -> nanos - began >= lane.stallNanos);
    }

    private int limit(Lane lane) {
        if (lane == Lane.ELECTIONS && state(lane).waiting.firstKey().urgency() != Urgency.IN_USE) {
            return electionsLimit;
        }
        return lane == Lane.FILES ? filesLimit : lane.limit;
    }

    // Once Raft's messages wait longer than their timeouts, each further election only adds to the
    // wait. So slow elections halve their lane's limit, once for all that were in flight together.
    void end(Step step, long nanos) {
        Long began = state(step.lane()).running.remove(step.id());
        if (step.lane() != Lane.ELECTIONS || began == null) {
            return;
        } else if (nanos - began < SLOW_ELECTION_NANOS) {
            electionsLimit = Math.min(electionsLimit + 1, Lane.ELECTIONS.limit);
        } else if (began >= halvedNanos) {
            electionsLimit = Math.max(electionsLimit / 2, MIN_ELECTIONS);
            halvedNanos = nanos;
        }
    }

    void pauseFiles(boolean isPaused) {
        areFilesPaused = isPaused;
    }

    /// Opening needs the CPUs. While the node's requests wait for one, more steps would only delay
    /// them.
    void adaptFilesLimit(boolean isLate) {
        if (!state(Lane.FILES).waiting.isEmpty()) {
            filesLimit =
                    Math.clamp(
                            isLate ? filesLimit / 2 : filesLimit + 1,
                            minFilesLimit,
                            Lane.FILES.limit);
        }
    }

    boolean runs(Lane lane, long id) {
        return state(lane).running.containsKey(id);
    }

    /// Whether more steps wait than can ever run at once.
    boolean hasBacklog(Lane lane) {
        return state(lane).waiting.size() > lane.limit;
    }

    private boolean isBusy(Lane lane) {
        return !state(lane).waiting.isEmpty() || !state(lane).running.isEmpty();
    }

    /// Whether further replicas are about to be opened or elected.
    boolean areStartingReplicas() {
        return isBusy(Lane.FILES) || isBusy(Lane.CLAIMS) || isBusy(Lane.ELECTIONS);
    }

    /// Whether the node has more urgent work than to move leaders.
    boolean areRecovering() {
        return hasBacklog(Lane.FILES) || isBusy(Lane.ELECTIONS) || hasBacklog(Lane.VOTERS);
    }
}
