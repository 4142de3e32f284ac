package proglog.torture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks the outcome of every append. For one thread only.
final class AppendChecks {

    private final Evidence evidence;
    private final Map<ValueId, Integer> places = new HashMap<>(); // the first offset of each value
    private final List<String> repeated = new ArrayList<>();

    private AppendChecks(Evidence evidence) {
        this.evidence = evidence;
    }

    /// Finds the offset of each value.
    static AppendChecks of(Evidence evidence) {
        AppendChecks appendChecks = new AppendChecks(evidence);
        List<FinalLog.Entry> entries = evidence.log().entries();
        for (int offset = 0; offset < entries.size(); offset++) {
            int here = offset;
            entries.get(offset).id().ifPresent(id -> appendChecks.put(id, here));
        }
        return appendChecks;
    }

    private void put(ValueId id, int offset) {
        Integer first = places.putIfAbsent(id, offset);
        if (first != null) {
            repeated.add("%s is at %s and again at %s".formatted(id, first, offset));
        }
    }

    /// Acknowledged values that are not at their acknowledged offset.
    List<String> lost() {
        List<String> broken = new ArrayList<>();
        for (Operation.Append append : evidence.appends()) {
            if (append.outcome() instanceof Operation.Outcome.Acknowledged(long offset, var _)) {
                for (int i = 0; i < append.size(); i++) {
                    if (!evidence.log().has(append.id(i), offset + i)) {
                        broken.add(
                                "%s: at %s is %s"
                                        .formatted(
                                                append, offset + i, evidence.log().at(offset + i)));
                    }
                }
            }
        }
        return broken;
    }

    /// Records that no writer sent.
    List<String> invented() {
        Map<ValueId, Operation.Append> sent = new HashMap<>();
        evidence.appends().forEach(append -> sent.put(append.id(0), append));
        List<String> broken = new ArrayList<>();
        List<FinalLog.Entry> entries = evidence.log().entries();
        for (int offset = 0; offset < entries.size(); offset++) {
            boolean known = entries.get(offset).id().filter(id -> isSent(id, sent)).isPresent();
            if (!known) {
                broken.add("at %s is %s".formatted(offset, evidence.log().at(offset)));
            }
        }
        return broken;
    }

    private static boolean isSent(ValueId id, Map<ValueId, Operation.Append> sent) {
        Operation.Append append = sent.get(new ValueId(id.writer(), id.operation(), 0));
        return append != null && id.index() < append.size();
    }

    /// Values that are in the log twice, whatever the outcome of their append.
    List<String> repeated() {
        return repeated;
    }

    /// Batches that are only partly in the log, or not contiguous.
    List<String> torn() {
        List<String> broken = new ArrayList<>();
        for (Operation.Append append : evidence.appends()) {
            List<Integer> found = new ArrayList<>();
            for (int i = 0; i < append.size(); i++) {
                Integer place = places.get(append.id(i));
                if (place != null) {
                    found.add(place - i);
                }
            }
            if (!found.isEmpty()
                    && (found.size() != append.size() || found.stream().distinct().count() > 1)) {
                broken.add("%s: %s of its values are there".formatted(append, found.size()));
            }
        }
        return broken;
    }

    /// Appends that are in the log although the cluster rejected them.
    List<String> rejectedButStored() {
        return evidence.appends().stream()
                .filter(append -> append.outcome() instanceof Operation.Outcome.Rejected)
                .filter(append -> places.containsKey(append.id(0)))
                .map(append -> "%s: is at %s".formatted(append, places.get(append.id(0))))
                .toList();
    }
}
