package proglog.torture;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that the logs of all nodes are equal, and that each term had one leader.
final class LogChecks {

    private LogChecks() {}

    /// Nodes whose log has another length than the log that was read.
    static List<String> lengths(Evidence evidence) {
        long length = evidence.log().entries().size();
        return evidence.lengths().entrySet().stream()
                .filter(node -> node.getValue() != length)
                .map(node ->
                        "%s has %s records, %s has %s"
                                .formatted(
                                        node.getKey(),
                                        node.getValue(),
                                        evidence.log().node(),
                                        length))
                .sorted()
                .toList();
    }

    /// Records that a reader saw and that are missing now.
    static List<String> unread(Evidence evidence) {
        long length = evidence.log().entries().size();
        return evidence.seen() <= length
                ? List.of()
                : List.of(
                        "offset %s was read, the log ends at %s"
                                .formatted(evidence.seen() - 1, length));
    }

    /// Records with an earlier append time than the record before.
    static List<String> times(FinalLog log) {
        List<String> broken = new ArrayList<>();
        Instant before = Instant.MIN;
        for (int offset = 0; offset < log.entries().size(); offset++) {
            Instant now = log.entries().get(offset).appendedAt();
            if (now.isBefore(before)) {
                broken.add(
                        "offset %s was appended at %s, the one before at %s"
                                .formatted(offset, now, before));
            }
            before = now;
        }
        return broken;
    }

    /// Terms in which more than one node acknowledged appends.
    static List<String> termsWithTwoLeaders(Evidence evidence) {
        Map<Long, String> leaders = new HashMap<>();
        List<String> broken = new ArrayList<>();
        for (Operation.Append append : evidence.appends()) {
            if (append.outcome() instanceof Operation.Outcome.Acknowledged(long _, var leader)) {
                leader.ifPresent(now -> {
                    String first = leaders.putIfAbsent(now.term(), now.leader());
                    if (first != null && !first.equals(now.leader())) {
                        broken.add(
                                "in term %s both %s and %s: %s"
                                        .formatted(now.term(), first, now.leader(), append));
                    }
                });
            }
        }
        return broken;
    }
}
