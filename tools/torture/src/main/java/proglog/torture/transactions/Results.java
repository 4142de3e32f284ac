package proglog.torture.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Checks that each group has turned each committed input into exactly one committed result, and
/// that the group's offsets were committed together with those results.
final class Results {

    private Results() {}

    /// @param writes what the producers have sent
    static List<Promise.Broken> check(
            TransactionHistory.End end, Function<WriteId, Optional<Write>> writes) {
        Map<Write.Origin, List<Seen>> results = new HashMap<>();
        for (Seen seen : end.log()) {
            writes.apply(seen.id())
                    .flatMap(Write::origin)
                    .ifPresent(origin ->
                            results.computeIfAbsent(origin, _ -> new ArrayList<>()).add(seen));
        }
        List<Promise.Broken> found = new ArrayList<>();
        end.offsets()
                .forEach((group, offsets) -> {
                    for (Seen input : end.log()) {
                        Long offset = offsets.get(input.partition());
                        if (offset != null) {
                            var own =
                                    results.getOrDefault(
                                            new Write.Origin(group, input.id()), List.of());
                            check(group, offset, input, own).ifPresent(found::add);
                        }
                    }
                });
        return found;
    }

    private static Optional<Promise.Broken> check(
            String group, long offset, Seen input, List<Seen> results) {
        if (results.size() == 1 && input.offset() < offset) {
            return Optional.empty();
        }
        Promise promise =
                switch (results.size()) {
                    case 0 -> Promise.NO_LOST_RESULT;
                    case 1 -> Promise.ATOMICITY;
                    default -> Promise.NO_DUPLICATE_RESULT;
                };
        return Optional.of(
                promise.broken(
                        "%s has committed the offset %s, and for %s the results %s"
                                .formatted(group, offset, input, results)));
    }
}
