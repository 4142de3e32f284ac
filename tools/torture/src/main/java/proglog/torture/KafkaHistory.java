package proglog.torture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import proglog.loadbalance.Message;

/// What the producers of a partition were told, and what its group has done. The producers send
/// growing numbers. For many threads.
final class KafkaHistory {

    private final String name;
    private final Map<Long, Long> acknowledged = new HashMap<>(); // offsets by number
    private final Map<Long, Long> delivered = new HashMap<>(); // numbers by offset
    private final Map<String, String> broken =
            new TreeMap<>(); // the first evidence for each promise
    private long committed;

    KafkaHistory(String name) {
        this.name = name;
    }

    synchronized void acknowledged(long number, long offset) {
        acknowledged.put(number, offset);
    }

    synchronized void delivered(long number, long offset) {
        if (delivered.computeIfAbsent(offset, _ -> number) != number) {
            broke("an offset has one record", "another at " + offset);
        }
    }

    /// `reader` has `found` this at `offset`, where the record of `number` belongs.
    synchronized void read(String reader, long offset, long number, Optional<Message> found) {
        if (!found.equals(Optional.of(KafkaRecords.message(number)))) {
            broke(
                    reader + " gets the key, headers and value that were sent",
                    "%s for %s at %s"
                            .formatted(
                                    found.map(Message::toString).orElse("nothing"),
                                    number,
                                    offset));
        }
    }

    /// The group was told that `offset` is committed.
    synchronized void committed(long offset) {
        committed = Math.max(committed, offset);
    }

    synchronized long committed() {
        return committed;
    }

    /// The coordinator has said `told`, after a commit of `known`.
    synchronized void wasTold(long known, long told) {
        if (told < known) {
            broke("a group's commit is not lost", "the commit %s after %s".formatted(told, known));
        }
    }

    /// Whether the group has got all that was acknowledged.
    synchronized boolean isDelivered() {
        return delivered.keySet().containsAll(acknowledged.values());
    }

    private void broke(String promise, String evidence) {
        broken.putIfAbsent(promise, name + " has " + evidence);
    }

    /// Compares it with the numbers in the whole partition.
    synchronized List<Violation> check(List<Long> log) {
        for (int offset = 1; offset < log.size(); offset++) {
            if (log.get(offset) <= log.get(offset - 1)) {
                broke(
                        "a Kafka producer's records are stored once and in order",
                        "%s after %s at %s"
                                .formatted(log.get(offset), log.get(offset - 1), offset));
            }
        }
        acknowledged.forEach((number, offset) ->
                require(log, offset, number, "a topic loses no acknowledged record"));
        delivered.forEach((offset, number) ->
                require(log, offset, number, "a group gets only what the topic keeps"));
        if (!isDelivered()) {
            broke("a group gets every record", "records that its group has not got");
        }
        List<Violation> violations = new ArrayList<>();
        broken.forEach((promise, evidence) -> violations.add(new Violation(promise, evidence)));
        return violations;
    }

    private void require(List<Long> log, long offset, long number, String promise) {
        if (offset >= log.size() || log.get((int) offset) != number) {
            broke(promise, "not %s at %s".formatted(number, offset));
        }
    }
}
