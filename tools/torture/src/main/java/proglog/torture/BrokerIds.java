package proglog.torture;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks that all nodes tell Kafka's clients the same id for a broker, at all times. For many
/// threads.
final class BrokerIds {

    private final Map<String, Integer> first = new HashMap<>(); // by host; guarded by this
    private final Set<Violation> found = new LinkedHashSet<>(); // guarded by this

    /// `node` has told the `id` of the broker at `host`.
    synchronized void told(String node, String host, int id) {
        int known = first.computeIfAbsent(host, _ -> id);
        if (known != id) {
            found.add(
                    new Violation(
                            "an upgrade keeps the brokers' ids",
                            "%s tells the id %s for %s, which had the id %s"
                                    .formatted(node, id, host, known)));
        }
    }

    synchronized List<Violation> violations() {
        return List.copyOf(found);
    }
}
