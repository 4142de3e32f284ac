package proglog.course.broker;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The assignments that members have been given, which have to fit together. Not thread-safe.
final class Generations {

    private record Generation(String group, long number) {}

    private final Map<String, Long> latest = new HashMap<>();
    private final Map<Generation, Map<Program, Set<String>>> shares = new HashMap<>();

    /// The highest generation of `group` that any member has been told.
    long latest(String group) {
        return latest.getOrDefault(group, Long.MIN_VALUE);
    }

    boolean isOver(Assignment assignment) {
        return assignment.generation() < latest(assignment.group());
    }

    /// @param known the latest generation before the member has asked
    void assigned(Program member, Assignment assignment, long known) {
        long number = assignment.generation();
        if (number < known) {
            throw new Breach(
                    "The generation falls from %s to %s.".formatted(known, number),
                    "A generation never starts over, or an old assignment would count again.");
        }
        latest.merge(assignment.group(), number, Math::max);
        Set<String> share = new TreeSet<>(assignment.partitions());
        Map<Program, Set<String>> all =
                shares.computeIfAbsent(
                        new Generation(assignment.group(), number), _ -> new LinkedHashMap<>());
        all.forEach((other, owned) -> {
            if (other.equals(member) ? !owned.equals(share) : !Collections.disjoint(owned, share)) {
                throw new Breach(
                        "In the one generation %s, %s has got %s, and now %s gets %s."
                                .formatted(number, other.name(), owned, member.name(), share),
                        "Within a generation each partition has one owner. Does the generation rise"
                                + " whenever a member joins or is removed?");
            }
        });
        all.put(member, share);
    }
}
