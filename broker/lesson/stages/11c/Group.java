package mylog.broker;

import java.util.HashMap;
import java.util.Map;

/// What the coordinator knows of one group. Not thread-safe.
final class Group {

    private final Map<String, Long> positions = new HashMap<>();

    long position(String partition) {
        return positions.getOrDefault(partition, 0L);
    }

    /// Returns the position afterwards.
    long advance(String partition, long offset) {
        return positions.merge(partition, offset, Math::max);
    }
}
