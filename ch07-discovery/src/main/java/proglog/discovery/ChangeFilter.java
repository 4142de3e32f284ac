package proglog.discovery;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Tells whether a state is new, so that it is logged once and not again until it changes.
/// Thread-safe.
///
/// It remembers the latest 256 subjects.
final class ChangeFilter {

    private static final int REMEMBERED = 256;

    private final Map<String, String> states =
            new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
                    return size() > REMEMBERED;
                }
            };

    /// Whether `state` differs from the last state of `subject`.
    synchronized boolean isNew(String subject, String state) {
        return !state.equals(states.put(subject, state));
    }

    /// Forgets the state of `subject`, and returns it.
    synchronized Optional<String> forget(String subject) {
        return Optional.ofNullable(states.remove(subject));
    }
}
