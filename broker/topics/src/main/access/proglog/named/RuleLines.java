package proglog.named;

import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleLine;
import proglog.security.AclEntry;
import proglog.security.Authorizer;
import proglog.security.PrincipalName;

/// Validates stored rules, and translates between them and the words of a policy file.
final class RuleLines {

    private static final String USER = "User:";
    private static final String STAR = Permission.ANY_NAME;
    private static final int MAX_NAME = 255;

    private RuleLines() {}

    /// Throws an `IllegalArgumentException` unless the cluster can honour `rule` exactly.
    static void check(RuleEntry rule) {
        if (!rule.getPrincipal().startsWith(USER)) {
            throw new IllegalArgumentException(
                    "the principal '%s' is not supported: write User:<name>"
                            .formatted(rule.getPrincipal()));
        }
        var _ = PrincipalName.of(rule.getPrincipal());
        for (String name : List.of(rule.getPrincipal(), rule.getName())) {
            if (name.isEmpty() || name.length() > MAX_NAME) {
                throw new IllegalArgumentException(
                        "a principal and a resource's name have 1 to %s characters"
                                .formatted(MAX_NAME));
            }
        }
        if (!Permission.exists(rule.getResource(), rule.getOperation())) {
            throw new IllegalArgumentException(
                    "the operation %s is not supported on a %s"
                            .formatted(word(rule.getOperation()), word(rule.getResource())));
        }
        if (!Permission.on(rule.getResource()).getFirst().hasNames()
                && (rule.getIsPrefix() || !rule.getName().equals(Permission.CLUSTER_NAME))) {
            throw new IllegalArgumentException(
                    "the cluster has only the literal name " + Permission.CLUSTER_NAME);
        }
    }

    /// Why the valid `rule` does not do what it appears to.
    static Optional<String> warning(RuleEntry rule) {
        String principal = PrincipalName.of(rule.getPrincipal());
        String name = rule.getName();
        if (principal.contains(STAR) && !principal.equals(PrincipalName.EVERYONE)) {
            return Optional.of(
                    "the principal %s matches only a certificate with a * in its name; User:* is every client"
                            .formatted(principal));
        }
        if (name.equals(STAR) && !rule.getIsPrefix()) {
            return Optional.empty();
        }
        if (rule.getResource() == RESOURCE_TOPIC && !name.matches("[-\\w.]{1,249}")) {
            return Optional.of(
                    "the rule for the topic '%s' can never match: a topic's name has letters, digits, dots, hyphens and underscores"
                            .formatted(name));
        }
        return name.contains(STAR)
                ? Optional.of(
                        "the * in '%s' matches only a *: use a prefixed pattern".formatted(name))
                : Optional.empty();
    }

    /// The valid rules that `line` stands for.
    static List<RuleEntry> parse(RuleLine line) {
        String object = line.getObject();
        List<Permission> possible =
                Permission.ALL.stream().filter(one -> one.covers(object)).toList();
        if (possible.isEmpty() || object.matches(".*\\*.+|.*\\\\\\*")) {
            throw new IllegalArgumentException(
                    "'%s' is no object of a stored rule: write logs/<topic>, groups/<group> or transactions/<id>, each also with a final *, or * for the cluster"
                            .formatted(object));
        }
        if (line.getPrincipal().equals(STAR)
                || line.getPrincipal().matches("(?i)(?!(?-i:User:))(user|group):.*")) {
            throw new IllegalArgumentException(
                    "'%s' is no principal: write a name, User:<name>, or User:* for every client"
                            .formatted(line.getPrincipal()));
        }
        String principal = principal(PrincipalName.of(line.getPrincipal()));
        List<RuleEntry> rules = rules(principal, object, line.getAction(), possible);
        rules.forEach(RuleLines::check);
        return rules;
    }

    private static List<RuleEntry> rules(
            String principal, String object, String action, List<Permission> possible) {
        for (Permission one : possible) {
            if (one.action().policyName().equals(action)) {
                return rules(principal, object, one, one.operations());
            }
        }
        Permission first = possible.getFirst();
        List<Operation> known =
                Stream.of(Operation.values())
                        .filter(one -> Permission.exists(first.resource(), one))
                        .filter(_ -> !object.equals(Authorizer.ACCESS))
                        .toList();
        for (Operation one : known) {
            if (word(one).replace("-", "").equalsIgnoreCase(action.replaceAll("[-_]", ""))) {
                return rules(principal, object, first, List.of(one));
            }
        }
        throw new IllegalArgumentException(
                "'%s' is no action on %s: write one of %s"
                        .formatted(
                                action,
                                object,
                                Stream.concat(
                                                possible.stream()
                                                        .map(one -> one.action().policyName()),
                                                known.stream().map(RuleLines::word))
                                        .collect(Collectors.joining(", "))));
    }

    /// Kafka has no pattern with a star inside, so such a name stays as the policy spells it.
    static List<RuleEntry> ofFile(AclEntry entry) {
        return Permission.of(entry.object(), entry.action())
                .map(one ->
                        rules(
                                principal(entry.subject().name()),
                                entry.object(),
                                one,
                                one.operations()))
                .orElse(List.of());
    }

    private static String principal(String name) {
        return name.equals(PrincipalName.EVERYONE)
                ? name
                : USER + (name.equals(STAR) ? "CN=*" : name);
    }

    private static List<RuleEntry> rules(
            String principal, String object, Permission permission, List<Operation> operations) {
        String name = permission.name(object);
        boolean isPrefix = name.length() > 1 && name.indexOf(STAR) == name.length() - 1;
        RuleEntry.Builder rule =
                RuleEntry.newBuilder()
                        .setPrincipal(principal)
                        .setResource(permission.resource())
                        .setName(isPrefix ? name.substring(0, name.length() - 1) : name)
                        .setIsPrefix(isPrefix);
        return operations.stream().map(one -> rule.setOperation(one).build()).toList();
    }

    /// `rule` with the plainest spelling of its principal.
    static RuleEntry plain(RuleEntry rule) {
        return rule.toBuilder()
                .setPrincipal(principal(PrincipalName.of(rule.getPrincipal())))
                .build();
    }

    /// `rules` as lines. Operations that add up to an action are shown as that action.
    static List<RuleLine> show(List<RuleEntry> rules) {
        Map<RuleEntry, Set<Operation>> grouped = new LinkedHashMap<>();
        for (RuleEntry rule : rules) {
            grouped.computeIfAbsent(
                            plain(rule).toBuilder().clearOperation().build(), _ -> new TreeSet<>())
                    .add(rule.getOperation());
        }
        List<RuleLine> lines = new ArrayList<>();
        grouped.forEach((rule, operations) -> {
            List<Permission> possible = Permission.on(rule.getResource());
            for (Permission one : possible) {
                if (operations.containsAll(one.operations())) {
                    one.operations().forEach(operations::remove);
                    lines.add(line(rule, one, one.action().policyName()));
                }
            }
            operations.forEach(rest -> lines.add(line(rule, possible.getFirst(), word(rest))));
        });
        return lines;
    }

    // A literal name that ends in a star must not look like a prefix.
    private static RuleLine line(RuleEntry rule, Permission permission, String action) {
        String name = rule.getName();
        boolean isWildcard = name.equals(STAR) && !rule.getIsPrefix();
        String shown =
                isWildcard ? name : name.replace(STAR, "\\*") + (rule.getIsPrefix() ? STAR : "");
        return RuleLine.newBuilder()
                .setPrincipal(PrincipalName.of(rule.getPrincipal()))
                .setObject(permission.object(shown))
                .setAction(action)
                .build();
    }

    private static String word(Enum<?> value) {
        return value.name().replaceFirst("^[A-Z]+_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
