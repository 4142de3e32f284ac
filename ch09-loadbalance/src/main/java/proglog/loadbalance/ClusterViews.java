package proglog.loadbalance;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The latest response of each server about the cluster, and the best of them. Not thread-safe.
final class ClusterViews {

    private final Map<String, ClusterMembers> views = new LinkedHashMap<>(); // the newest is last

    /// The response to use, and the server that gave it.
    record Best(String address, ClusterMembers view) {

        /// Whether the server is itself a member of the cluster that it describes.
        boolean isOfAMember() {
            return view.addresses().contains(address);
        }
    }

    /// Records a response from the server at `address`.
    void heard(String address, ClusterMembers view) {
        views.remove(address);
        views.put(address, view);
    }

    /// Discards the last response of the server at `address`, which has stopped responding.
    void lost(String address) {
        views.remove(address);
    }

    boolean isEmpty() {
        return views.isEmpty();
    }

    /// The best response. Prefers one that names a leader, then the highest term, then the newest.
    Optional<Best> best() {
        Optional<Best> best = Optional.empty();
        for (Map.Entry<String, ClusterMembers> next : views.entrySet()) {
            if (best.isEmpty() || !isOutdated(next.getValue(), best.get().view())) {
                best = Optional.of(new Best(next.getKey(), next.getValue()));
            }
        }
        return best;
    }

    private static boolean isOutdated(ClusterMembers view, ClusterMembers other) {
        return view.hasLeader() == other.hasLeader()
                ? view.term() < other.term()
                : other.hasLeader();
    }
}
