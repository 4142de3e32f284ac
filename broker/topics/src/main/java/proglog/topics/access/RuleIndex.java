package proglog.topics.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;

/// One version of the stored rules, arranged so that a question takes a few hash lookups. It
/// decides as Kafka's `StandardAuthorizer` does: a denial wins over every other rule. Immutable.
final class RuleIndex {

    private final Map<String, OfPrincipal> byPrincipal = new HashMap<>();

    private record Pattern(Resource resource, String name, boolean isPrefix) {}

    private record OfPrincipal(
            List<Rule> all, Map<Pattern, List<Rule>> byPattern, Set<Integer> prefixLengths) {

        void add(Rule rule) {
            RuleEntry entry = rule.entry();
            all.add(rule);
            byPattern
                    .computeIfAbsent(
                            new Pattern(entry.getResource(), entry.getName(), entry.getIsPrefix()),
                            _ -> new ArrayList<>())
                    .add(rule);
            if (entry.getIsPrefix()) {
                prefixLengths.add(entry.getName().length());
            }
        }

        void collect(Resource resource, String name, List<Rule> found) {
            collect(new Pattern(resource, name, false), found);
            collect(new Pattern(resource, Permission.ANY_NAME, false), found);
            for (int length : prefixLengths) {
                if (length <= name.length()) {
                    collect(new Pattern(resource, name.substring(0, length), true), found);
                }
            }
        }

        private void collect(Pattern pattern, List<Rule> found) {
            found.addAll(byPattern.getOrDefault(pattern, List.of()));
        }
    }

    RuleIndex(List<RuleEntry> rules) {
        rules.stream().flatMap(entry -> Rule.of(entry).stream()).forEach(this::add);
    }

    private void add(Rule rule) {
        byPrincipal
                .computeIfAbsent(
                        rule.principal().name(),
                        _ -> new OfPrincipal(new ArrayList<>(), new HashMap<>(), new HashSet<>()))
                .add(rule);
    }

    /// The rules for `subject` and for everyone, whatever their origin is.
    Stream<Rule> of(Subject subject) {
        return Stream.of(subject.name(), PrincipalName.EVERYONE)
                .filter(byPrincipal::containsKey)
                .map(byPrincipal::get)
                .flatMap(rules -> rules.all().stream());
    }

    /// Those of them whose pattern matches the resource `name`.
    List<Rule> on(Subject subject, Resource resource, String name) {
        List<Rule> found = new ArrayList<>();
        for (String principal : List.of(subject.name(), PrincipalName.EVERYONE)) {
            OfPrincipal rules = byPrincipal.get(principal);
            if (rules != null) {
                rules.collect(resource, name, found);
            }
        }
        return found;
    }

    /// Those that decide a request for all resources of a type: one denial on any of them counts.
    List<Rule> onAll(Subject subject, Resource resource) {
        return of(subject)
                .filter(rule -> rule.entry().getResource() == resource)
                .filter(rule -> rule.entry().getDenies() || Permission.isWildcard(rule.entry()))
                .toList();
    }

    /// What `rules`, whose patterns match, say about `operation`.
    static Decision decide(List<Rule> rules, Origin origin, Operation operation) {
        Decision decision = Decision.NO_RULE;
        for (Rule rule : rules) {
            if (rule.covers(operation) && rule.appliesTo(origin)) {
                if (rule.entry().getDenies()) {
                    return Decision.by(rule.entry());
                }
                decision = decision.isAllowed() ? decision : Decision.by(rule.entry());
            }
        }
        return decision;
    }
}
