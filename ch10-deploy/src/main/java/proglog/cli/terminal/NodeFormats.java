package proglog.cli.terminal;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The format of a cluster, which is the newest that all its nodes read.
///
/// @param nodes the newest format that each node reads, by its name; -1 if it is unknown
public record NodeFormats(Map<String, Integer> nodes) {

    private static final int UNKNOWN = -1;

    /// The format, and the nodes that hold it back or have not reported theirs.
    public String line() {
        List<Integer> known = nodes.values().stream().filter(one -> one != UNKNOWN).toList();
        if (known.isEmpty()) {
            return "no node has reported its format";
        }
        int lowest = Collections.min(known);
        int highest = Collections.max(known);
        String heldBack =
                lowest == highest
                        ? ""
                        : ", held back by %s; the newest node reads format %s"
                                .formatted(names(lowest), highest);
        return nodes.containsValue(UNKNOWN)
                ? "format %s or lower%s; not reported by %s"
                        .formatted(lowest, heldBack, names(UNKNOWN))
                : "format " + lowest + heldBack;
    }

    private String names(int format) {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue() == format)
                .map(Map.Entry::getKey)
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
