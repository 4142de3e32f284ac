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

    /// Checks groups that have finished.
    ///
    /// @param writes what the producers have sent
    static List<Promise.Broken> check(
            TransactionHistory.End end, Function<WriteId, Optional<Write>> writes) {
        return check(end, writes, true);
    }

    /// Checks groups at any one moment, when the inputs from their offsets on have no result.
    static List<Promise.Broken> checkMoment(
            TransactionHistory.End moment, Function<WriteId, Optional<Write>> writes) {
        return check(moment, writes, false);
    }

    private static List<Promise.Broken> check(
            TransactionHistory.End end,
            Function<WriteId, Optional<Write>> writes,
            boolean haveFinished) {
        Map<Write.Origin, List<Seen>> results = new HashMap<>();
        for (Seen seen : end.log()) {
            Topics.groupOf(seen.partition())
                    .map(group -> new Write.Origin(group, seen.id()))
                    .or(() -> writes.apply(seen.id()).flatMap(Write::origin))
                    .filter(origin -> end.offsets().containsKey(origin.group()))
                    .ifPresent(origin ->
                            results.computeIfAbsent(origin, _ -> new ArrayList<>()).add(seen));
        }
        List<Promise.Broken> found = new ArrayList<>();
        end.offsets()
                .forEach((group, offsets) -> {
                    for (Seen input : end.log()) {
                        Long offset = offsets.get(input.partition());
                        if (offset != null) {
                            List<Seen> own = results.remove(new Write.Origin(group, input.id()));
                            if (own != null || haveFinished || input.offset() < offset) {
                                check(group, offset, input, own == null ? List.of() : own)
                                        .ifPresent(found::add);
                            }
                        }
                    }
                });
        results.forEach((origin, own) ->
                found.add(
                        Promise.ATOMICITY.broken(
                                "%s has the results %s of the missing input %s"
                                        .formatted(origin.group(), own, origin.input()))));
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
