package proglog.course.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// One node's log, compared with what the cluster has acknowledged. Each list has a sentence for
/// each record at fault. Immutable.
///
/// @param lost acknowledged, and not in the log
/// @param doubled in the log more than once
/// @param reordered not at its acknowledged offset, or before an earlier append of its writer
/// @param invented in the log, and never appended
record Audit(
        String node,
        int records,
        List<String> lost,
        List<String> doubled,
        List<String> reordered,
        List<String> invented) {

    /// An acknowledged append of one value that no other append has.
    record Ack(String writer, String value, long offset) {}

    /// @param acks of all appends; those of one writer in the order in which it made them
    static Audit of(String node, List<String> log, List<Ack> acks) {
        Map<String, List<Long>> offsets = new LinkedHashMap<>();
        for (int i = 0; i < log.size(); i++) {
            offsets.computeIfAbsent(log.get(i), _ -> new ArrayList<>()).add((long) i);
        }
        List<String> lost = new ArrayList<>();
        List<String> doubled = new ArrayList<>();
        List<String> reordered = new ArrayList<>();
        Map<String, Ack> previous = new HashMap<>(); // by writer
        for (Ack ack : acks) {
            List<Long> found = Objects.requireNonNullElse(offsets.remove(ack.value()), List.of());
            Ack before = previous.put(ack.writer(), ack);
            String promise =
                    "%s was acknowledged at offset %s".formatted(ack.value(), ack.offset());
            if (found.isEmpty()) {
                lost.add("%s, and is not on %s".formatted(promise, node));
            } else if (found.size() > 1) {
                doubled.add("%s, and is on %s at %s".formatted(promise, node, found));
            } else if (found.getFirst() != ack.offset()) {
                reordered.add("%s, and is on %s at %s".formatted(promise, node, found.getFirst()));
            } else if (before != null && before.offset() >= ack.offset()) {
                reordered.add(
                        "%s, after %s at %s".formatted(promise, before.value(), before.offset()));
            }
        }
        List<String> invented = new ArrayList<>();
        offsets.forEach((value, at) ->
                invented.add(
                        "'%s' was never appended, and is on %s at %s".formatted(value, node, at)));
        return new Audit(node, log.size(), lost, doubled, reordered, invented);
    }

    boolean isClean() {
        return examples().isEmpty();
    }

    /// The first fault of each kind.
    List<String> examples() {
        return Stream.of(lost, doubled, reordered, invented)
                .flatMap(faults -> faults.stream().limit(1))
                .toList();
    }

    String summary() {
        return "%s has %s records: %s lost, %s doubled, %s reordered, %s invented"
                .formatted(
                        node,
                        records,
                        lost.size(),
                        doubled.size(),
                        reordered.size(),
                        invented.size());
    }
}
