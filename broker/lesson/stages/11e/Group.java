package mylog.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import proglog.course.broker.Assignment;
import proglog.course.broker.Broker;

/// What the coordinator knows of one group. Not thread-safe.
final class Group {

    private final Map<String, Long> positions = new HashMap<>();
    private final Map<String, Long> heard = new TreeMap<>(); // each member's last heartbeat
    private long generation;

    long position(String partition) {
        return positions.getOrDefault(partition, 0L);
    }

    /// Returns the position afterwards.
    long advance(String partition, long offset) {
        return positions.merge(partition, offset, Math::max);
    }

    long generation() {
        return generation;
    }

    Assignment heartbeat(Coordinator.Heartbeat beat, long now) {
        boolean hasShrunk = heard.values().removeIf(last -> now - last > Broker.SESSION_TICKS);
        boolean hasGrown = heard.put(beat.member(), now) == null;
        if (hasShrunk || hasGrown) {
            generation++;
        }
        // The shares follow from the members, so they change only with the generation.
        int place = List.copyOf(heard.keySet()).indexOf(beat.member());
        List<String> share = new ArrayList<>();
        for (int i = place; i < beat.partitions().size(); i += heard.size()) {
            share.add(beat.partitions().get(i));
        }
        return new Assignment(beat.group(), generation, share);
    }
}
