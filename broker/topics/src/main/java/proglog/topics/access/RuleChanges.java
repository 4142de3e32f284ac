package proglog.topics.access;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import proglog.security.Subject;
import proglog.topics.catalogue.Rejection;
import proglog.topics.v1.AccessChanged;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleLine;

/// Adds and removes the rules that `caller` names in the words of a policy file, all or none. It
/// adds no rule that would be without effect, and warns where other rules limit a change.
public record RuleChanges(StoredAccess stored, ClusterAcl acl, String node, Subject caller) {

    public AccessChanged add(List<RuleLine> lines) {
        List<RuleEntry> rules = new NewRules(lines).parse();
        Registry after = stored.current().toBuilder().addAllRules(rules).build();
        ClusterAcl then = acl.with(after);
        lines.forEach(line -> requireEffect(line, then));
        AccessChanged.Builder changed = stored.add(rules, caller).toBuilder();
        for (RuleLine line : lines) {
            warn("despite", line, denies(line), changed);
        }
        return changed.build();
    }

    /// Adds bindings of Kafka, which may override each other as they did there.
    public AccessChanged addBindings(List<RuleEntry> rules) {
        rules.forEach(RuleChecks::requireValid);
        NewRules.requireSound(rules);
        return stored.add(rules, caller);
    }

    private static boolean denies(RuleLine line) {
        return RuleLines.parse(line).getFirst().getDenies();
    }

    private void requireEffect(RuleLine line, ClusterAcl then) {
        boolean denies = denies(line);
        Explanation found = Explanation.ofRule(then, node, line);
        if (found.isWholly(denies)) {
            throw new IllegalArgumentException(
                    "nothing was added: despite '%s', such a request would be %s %s; remove that first"
                            .formatted(
                                    RuleLines.text(line),
                                    denies ? "allowed" : "denied",
                                    String.join(" and ", found.reasons(denies))));
        }
    }

    // Warns if the ACL allows, or denies, a part of what `line` is about. A node that has just
    // started does not use the stored rules yet.
    private void warn(
            String word, RuleLine line, boolean isAllowed, AccessChanged.Builder changed) {
        List<String> reasons =
                stored.known().isPresent()
                        ? Explanation.ofRule(acl, node, line).reasons(isAllowed)
                        : List.of();
        if (!reasons.isEmpty()) {
            changed.addWarnings(
                    "%s '%s', such a request is %s %s"
                            .formatted(
                                    word,
                                    RuleLines.text(line),
                                    isAllowed ? "allowed" : "denied",
                                    String.join(" and ", reasons)));
        }
    }

    public AccessChanged remove(List<RuleLine> lines) {
        List<RuleEntry> all = stored.current().getRulesList();
        Set<RuleEntry> removed = new LinkedHashSet<>();
        lines.forEach(line -> removed.addAll(find(line, all)));
        AccessChanged.Builder changed = stored.remove(removed, caller).toBuilder();
        RuleLines.show(List.copyOf(removed)).stream()
                .filter(RuleChanges::canBeTyped)
                .forEach(line -> warn("without", line, true, changed));
        lines.stream().filter(RuleChanges::isForAll).forEach(line -> warnOfRest(line, changed));
        return changed.addAllRemoved(RuleLines.show(List.copyOf(removed))).build();
    }

    private static boolean isForAll(RuleLine line) {
        return line.getObject().isEmpty() && line.getAction().isEmpty();
    }

    // The rules for everyone, and for each distinguished name with the principal's name.
    private void warnOfRest(RuleLine line, AccessChanged.Builder changed) {
        Principal.of(spelled(line.getPrincipal()))
                .map(principal ->
                        acl.rulesOf(new Subject(principal.name()))
                                .map(Rule::entry)
                                .filter(one -> !one.getDenies())
                                .toList())
                .map(RuleLines::show)
                .orElse(List.of())
                .forEach(rest ->
                        changed.addWarnings(
                                "the stored rule '%s' stays".formatted(RuleLines.text(rest))));
    }

    // Kafka's tools also store principals of other types.
    private static String spelled(String typed) {
        return typed.startsWith("Group:") ? typed : Principal.typed(typed).spelled();
    }

    // Kafka's tools store rules that no operator would type, and `acl list` has a line for each.
    private List<RuleEntry> find(RuleLine line, List<RuleEntry> all) {
        if (isForAll(line)) {
            return allowing(line.getPrincipal(), all);
        }
        List<RuleEntry> asListed =
                all.stream().filter(one -> RuleLines.show(List.of(one)).contains(line)).toList();
        if (!asListed.isEmpty()) {
            return asListed;
        }
        List<RuleEntry> named = RuleLines.parse(line);
        List<RuleEntry> found =
                all.stream().filter(one -> named.contains(RuleLines.plain(one))).toList();
        if (!found.isEmpty()) {
            return found;
        }
        if (Stream.of(true, false)
                .flatMap(kind -> acl.ofFile(kind).stream())
                .anyMatch(named::contains)) {
            throw Rejection.failedPrecondition(
                    "'%s' comes from the policy file of %s: remove its line from every node's file"
                            .formatted(RuleLines.text(line), node));
        }
        RuleEntry wanted = subjectAndObject(named.getFirst());
        throw notStored(
                "'%s'".formatted(RuleLines.text(line)),
                all.stream().filter(one -> subjectAndObject(one).equals(wanted)).toList());
    }

    private static RuleEntry subjectAndObject(RuleEntry rule) {
        return RuleLines.plain(rule).toBuilder().clearOperation().clearDenies().clearHost().build();
    }

    // The denials stay, because without them the principal might get what User:* has.
    private static List<RuleEntry> allowing(String typed, List<RuleEntry> all) {
        String wanted = spelled(typed);
        List<RuleEntry> found =
                all.stream()
                        .filter(one ->
                                !one.getDenies()
                                        && RuleLines.plain(one).getPrincipal().equals(wanted))
                        .toList();
        if (found.isEmpty()) {
            throw notStored("that allows %s anything".formatted(typed), List.of());
        }
        return found;
    }

    private static RuntimeException notStored(String rule, List<RuleEntry> similar) {
        List<String> texts = RuleLines.show(similar).stream().map(RuleLines::text).toList();
        return new IllegalArgumentException(
                "the cluster stores no rule %s, so nothing was removed; %s"
                        .formatted(
                                rule,
                                texts.isEmpty()
                                        ? "see proglog acl list"
                                        : "it has '%s'; name a denial with --deny, and a host with --host"
                                                .formatted(String.join("', '", texts))));
    }

    private static boolean canBeTyped(RuleLine line) {
        try {
            return !RuleLines.parse(line).isEmpty();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
