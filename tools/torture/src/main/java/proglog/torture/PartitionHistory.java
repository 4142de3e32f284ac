package proglog.torture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import proglog.loadbalance.Message;

/// What the only writer of a partition was told since the log's creation. For one thread only.
final class PartitionHistory {

    private final String name;
    private final Map<Message, Long> acknowledged = new HashMap<>();
    private final Map<Message, Optional<Long>> inDoubt = new HashMap<>(); // with its condition
    private long end;

    PartitionHistory(String name) {
        this.name = name;
    }

    /// Where the log ends, unless an append in doubt has moved that.
    long end() {
        return end;
    }

    void acknowledged(Message message, long offset) {
        acknowledged.put(message, offset);
        end = offset + 1;
    }

    void inDoubt(Message message, Optional<Long> condition) {
        inDoubt.put(message, condition);
    }

    /// An append for [#end] was rejected, because the log ends at `told`.
    Optional<Violation> refused(long told) {
        long asked = end;
        end = told;
        return told > asked && told <= acknowledged.size() + inDoubt.size()
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "a conditional append is rejected with the real end",
                                "%s ends at %s, and was said to end at %s"
                                        .formatted(name, asked, told)));
    }

    /// Compares it with all records of the log.
    List<Violation> check(List<Message> log) {
        Map<String, String> broken = new TreeMap<>(); // the first evidence for each promise
        Map<Message, Long> found = new HashMap<>();
        for (Message message : log) {
            long offset = found.size();
            String evidence = "%s has '%s' at %s".formatted(name, message.value().toUtf8(), offset);
            if (found.putIfAbsent(message, offset) != null) {
                return List.of(
                        new Violation("a partition stores a record once", evidence + " again"));
            } else if (!acknowledged.containsKey(message) && !inDoubt.containsKey(message)) {
                broken.putIfAbsent(
                        "a partition has no record that was rejected, or sent to another",
                        evidence);
            } else if (inDoubt.getOrDefault(message, Optional.empty()).orElse(offset) != offset) {
                broken.putIfAbsent("a conditional append gets its offset or none", evidence);
            }
        }
        acknowledged.forEach((message, offset) -> {
            if (!offset.equals(found.get(message))) {
                broken.putIfAbsent(
                        "a partition loses no acknowledged record",
                        "%s lacks '%s' at %s".formatted(name, message.value().toUtf8(), offset));
            }
        });
        List<Violation> violations = new ArrayList<>();
        broken.forEach((promise, evidence) -> violations.add(new Violation(promise, evidence)));
        return List.copyOf(violations);
    }
}
