package proglog.topics.access;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import proglog.topics.catalogue.PartitionNames;

/// Finds the row of the table that a port checks before the handler gets a request.
public final class FirstRows {

    /// By request.
    public static final Map<String, Need> ALL = index();

    private FirstRows() {}

    private static Map<String, Need> index() {
        Map<String, Need> first = new HashMap<>();
        for (Need need : Need.values()) {
            need.requests().forEach(request -> first.putIfAbsent(request, need));
        }
        return Map.copyOf(first);
    }

    /// Of the gRPC `method` for `partition`; empty if the table lacks the method.
    static Optional<Need> ofCall(String method, String partition) {
        return Optional.ofNullable(ALL.get(method))
                .map(need ->
                        need == Need.CREATE_TOPIC && PartitionNames.index(partition) > 0
                                ? Need.GROW_TOPIC
                                : need);
    }

    static Need ofRoute(String method, String path) {
        Need found = ALL.get(method + ":" + path);
        for (int end = path.length(); found == null && end > 0; ) {
            end = path.lastIndexOf('/', end - 1);
            found = ALL.get(method + ":" + path.substring(0, end + 1));
        }
        return Optional.ofNullable(found)
                .or(() -> Optional.ofNullable(ALL.get(method + ":/")))
                .orElseThrow(
                        () -> new IllegalArgumentException(method + " is neither GET nor POST"));
    }
}
