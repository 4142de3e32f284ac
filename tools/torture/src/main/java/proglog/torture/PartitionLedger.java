package proglog.torture;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import proglog.Bytes;

/// The records, positions and commits that were acknowledged in each partition, for comparison with
/// a restored backup. For many threads.
final class PartitionLedger {

    private final Map<String, Life> lives = new ConcurrentHashMap<>();

    /// The log `name` has been created.
    Life created(String name) {
        Life life = new Life(name);
        lives.put(name, life);
        return life;
    }

    /// What a backup must have if it begins now.
    List<Expected> expected() {
        return lives.values().stream().map(Life::expected).toList();
    }

    /// One log from its creation to its deletion. For many threads.
    static final class Life {

        private final String name;
        private final Map<Long, Bytes> values = new ConcurrentHashMap<>(); // by offset
        private final Map<String, Long> positions = new HashMap<>(); // guarded by this
        private long end; // guarded by this
        private volatile boolean isDeleted; // only ever becomes true

        private Life(String name) {
            this.name = name;
        }

        synchronized void acknowledged(long offset, Bytes value) {
            values.put(offset, value);
            end = Math.max(end, offset + 1);
        }

        /// The position of `consumer` was saved; that of a group is called `group:` and its name.
        synchronized void saved(String consumer, long offset) {
            positions.merge(consumer, offset, Math::max);
        }

        /// The log is about to be deleted.
        void ends() {
            isDeleted = true;
        }

        private synchronized Expected expected() {
            return new Expected(this, end, Map.copyOf(positions));
        }
    }

    /// What was acknowledged in a log when a backup began.
    record Expected(Life life, long end, Map<String, Long> positions) {

        String name() {
            return life.name;
        }

        /// Whether no client has begun to delete the log yet.
        boolean exists() {
            return !life.isDeleted;
        }

        /// What is wrong with the `restored` values. Later ones may be there, but no others.
        Optional<String> compare(List<Bytes> restored) {
            if (restored.size() < end) {
                return Optional.of(
                        "%s has %s records, and %s were acknowledged before"
                                .formatted(name(), restored.size(), end));
            }
            for (int offset = 0; offset < restored.size(); offset++) {
                Bytes found = restored.get(offset);
                if (!life.values.getOrDefault((long) offset, found).equals(found)) {
                    return Optional.of("%s has another record at %s".formatted(name(), offset));
                }
            }
            return Optional.empty();
        }

        /// What is wrong with the `restored` positions.
        Optional<String> compare(Map<String, Long> restored) {
            return positions.entrySet().stream()
                            .allMatch(one ->
                                    restored.getOrDefault(one.getKey(), -1L) >= one.getValue())
                    ? Optional.empty()
                    : Optional.of(
                            "%s has the positions %s, and %s were acknowledged before"
                                    .formatted(name(), restored, positions));
        }
    }
}
