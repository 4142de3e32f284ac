package proglog.named;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import proglog.named.Step.Lane;
import proglog.named.Step.Work;

/// Decides which steps are in flight: a limited number in each lane, and the most urgent first. Not
/// thread-safe.
///
/// Under overload, a thousand steps at once would all time out, and begin again. A few at a time
/// finish. A step that outlasts its lane's patience no longer counts, so that steps which hang stop
/// no others.
final class Lanes {

    private static final long SLOW_ELECTION_NANOS = 1_000_000_000;
    private static final int FEWEST_ELECTIONS = 2;

    private record Place(Urgency urgency, long number) {}

    private static final Comparator<Place> ORDER =
            Comparator.comparing(Place::urgency).reversed().thenComparingLong(Place::number);

    private static final class Line {
        final NavigableMap<Place, Step> waiting = new TreeMap<>(ORDER);
        final Map<Long, Place> places = new HashMap<>(); // by id
        final SequencedMap<Long, Long> running = new LinkedHashMap<>(); // by id, since when
    }

    private final Map<Lane, Line> lines = new EnumMap<>(Lane.class);
    private final int narrowest;
    private int filesWidth;
    private int electionsWidth = Lane.ELECTIONS.width; // for partitions that are not in use
    private long halvedNanos;
    private boolean isHeld;
    private long offers;

    Lanes(int cpus) {
        this.narrowest = Math.min(cpus + 1, Lane.FILES.width);
        this.filesWidth = narrowest;
    }

    private Line line(Lane lane) {
        return lines.computeIfAbsent(lane, _ -> new Line());
    }

    /// Lets `work` wait in place of what waits for `id`, unless a step runs for it.
    void offer(Lane lane, long id, Work work, Urgency urgency) {
        Line line = line(lane);
        if (!line.running.containsKey(id)) {
            Place before = line.places.get(id);
            Place place = new Place(urgency, before == null ? offers++ : before.number());
            cancel(lane, id);
            line.places.put(id, place);
            line.waiting.put(place, new Step(lane, id, work));
        }
    }

    /// Drops the step that waits for `id`.
    void cancel(Lane lane, long id) {
        Place place = line(lane).places.remove(id);
        if (place != null) {
            line(lane).waiting.remove(place);
        }
    }

    /// Begins the steps for which there is room.
    void begin(long nanos, Consumer<Step> begun) {
        for (Lane lane : Lane.values()) {
            Line line = line(lane);
            while (!line.waiting.isEmpty() && hasRoom(lane, nanos)) {
                Step step = line.waiting.pollFirstEntry().getValue();
                line.places.remove(step.id());
                line.running.put(step.id(), nanos);
                begun.accept(step);
            }
        }
    }

    private boolean hasRoom(Lane lane, long nanos) {
        if ((lane == Lane.FILES && isHeld) || (lane == Lane.BALANCE && areRecovering())) {
            return false;
        }
        int width = width(lane);
        SequencedMap<Long, Long> running = line(lane).running;
        return running.size() < width
                || running.sequencedValues().reversed().stream()
                        .limit(width)
                        .anyMatch(began -> nanos - began >= lane.patienceNanos);
    }

    private int width(Lane lane) {
        if (lane == Lane.ELECTIONS && line(lane).waiting.firstKey().urgency() != Urgency.IN_USE) {
            return electionsWidth;
        }
        return lane == Lane.FILES ? filesWidth : lane.width;
    }

    // Once Raft's messages wait longer than their timeouts, each further election only adds to the
    // wait. So slow elections halve their lane, once for all that were in flight together.
    void end(Step step, long nanos) {
        Long began = line(step.lane()).running.remove(step.id());
        if (step.lane() != Lane.ELECTIONS || began == null) {
            return;
        } else if (nanos - began < SLOW_ELECTION_NANOS) {
            electionsWidth = Math.min(electionsWidth + 1, Lane.ELECTIONS.width);
        } else if (began >= halvedNanos) {
            electionsWidth = Math.max(electionsWidth / 2, FEWEST_ELECTIONS);
            halvedNanos = nanos;
        }
    }

    void hold(boolean holds) {
        isHeld = holds;
    }

    /// Opening needs the CPUs. While the node's requests wait for one, more steps would only delay
    /// them.
    void adapt(boolean isLate) {
        if (!line(Lane.FILES).waiting.isEmpty()) {
            filesWidth =
                    Math.clamp(
                            isLate ? filesWidth / 2 : filesWidth + 1, narrowest, Lane.FILES.width);
        }
    }

    boolean runs(Lane lane, long id) {
        return line(lane).running.containsKey(id);
    }

    /// Whether more steps wait than can ever run at once.
    boolean isCrowded(Lane lane) {
        return line(lane).waiting.size() > lane.width;
    }

    private boolean isBusy(Lane lane) {
        return !line(lane).waiting.isEmpty() || !line(lane).running.isEmpty();
    }

    /// Whether further replicas are about to be opened or elected.
    boolean areStartingReplicas() {
        return isBusy(Lane.FILES) || isBusy(Lane.CLAIMS) || isBusy(Lane.ELECTIONS);
    }

    /// Whether the node has more urgent work than to move leaders.
    boolean areRecovering() {
        return isCrowded(Lane.FILES) || isBusy(Lane.ELECTIONS) || isCrowded(Lane.VOTERS);
    }
}
