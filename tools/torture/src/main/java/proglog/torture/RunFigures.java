package proglog.torture;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Named numbers for the report. For many threads.
final class RunFigures {

    private final Map<String, Long> figures = new ConcurrentHashMap<>();

    /// Adds one to the figure `name`.
    void count(String name) {
        add(name, 1);
    }

    void add(String name, long amount) {
        figures.merge(name, amount, Long::sum);
    }

    /// Sets the figure `name` to `value`, unless it is higher.
    void raise(String name, long value) {
        figures.merge(name, value, Math::max);
    }

    Map<String, Long> all() {
        return Map.copyOf(figures);
    }
}
