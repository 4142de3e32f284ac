package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_CLUSTER;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.security.AclEntry;
import proglog.security.Authorizer;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleLine;

/// Translates between stored rules and the words of a policy file.
///
/// A denial and a host are words of a line's action, as in `deny consume from 10.0.0.7`. So an
/// earlier node rejects such a line, and an earlier command prints it; both would take a line with
/// further fields for a plain permission.
public final class RuleLines {

    /// Another spelling of the object `*`, which an operator cannot mistake for all topics.
    static final String CLUSTER = "cluster";

    private static final String STAR = Permission.ANY_NAME;
    private static final Pattern ACTION = Pattern.compile("(?s)(deny )?(.*?)(?: from (.+))?");

    private RuleLines() {}

    /// The valid rules that `line` stands for.
    static List<RuleEntry> parse(RuleLine line) {
        String object = object(line);
        List<Permission> possible =
                Permission.ALL.stream().filter(one -> one.covers(object)).toList();
        if (possible.isEmpty() || object.matches(".*\\*.+|.*\\\\\\*")) {
            throw new IllegalArgumentException(
                    "'%s' is no object of a stored rule: write logs/<topic>, groups/<group> or transactions/<id>, each also with a final *, or * for the cluster"
                            .formatted(object));
        }
        Matcher words = ACTION.matcher(line.getAction());
        var _ = words.matches();
        RuleEntry template =
                RuleEntry.newBuilder()
                        .setPrincipal(Principal.typed(line.getPrincipal()).spelled())
                        .setDenies(words.group(1) != null)
                        .setHost(words.group(3) == null ? "" : host(words.group(3)))
                        .build();
        List<RuleEntry> rules = rules(template, object, words.group(2), possible);
        rules.forEach(RuleChecks::requireValid);
        return rules;
    }

    /// The object of `line`, as a policy file spells it.
    static String object(RuleLine line) {
        return line.getObject().equals(CLUSTER) ? Authorizer.EVERYTHING : line.getObject();
    }

    private static String host(String typed) {
        return typed.equals(STAR)
                ? ""
                : Network.plain(typed)
                        .orElseThrow(() -> new IllegalArgumentException(RuleChecks.noHost(typed)));
    }

    private static List<RuleEntry> rules(
            RuleEntry template, String object, String action, List<Permission> possible) {
        for (Permission one : possible) {
            if (one.action().policyName().equals(action)) {
                return rules(template, object, one, one.operations());
            }
        }
        Permission first = possible.getFirst();
        List<Operation> known =
                Stream.of(Operation.values())
                        .filter(one -> Permission.exists(first.resource(), one))
                        .filter(one -> !object.equals(Authorizer.ACCESS) || one == OPERATION_ALL)
                        .toList();
        for (Operation one : known) {
            if (word(one).replace("-", "").equalsIgnoreCase(action.replaceAll("[-_]", ""))) {
                // The hashes are a resource of their own, which a denial of all must cover, too.
                boolean isWhole = template.getDenies() && object.equals(Authorizer.ACCESS);
                return (isWhole ? possible : List.of(first))
                        .stream()
                                .flatMap(on -> rules(template, object, on, List.of(one)).stream())
                                .toList();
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
        RuleEntry template =
                RuleEntry.newBuilder()
                        .setPrincipal(
                                new Principal(entry.subject().name(), Optional.empty()).spelled())
                        .setDenies(!entry.isAllowed())
                        .build();
        return Permission.of(entry.object(), entry.action())
                .map(one -> rules(template, entry.object(), one, one.operations()))
                .orElse(List.of());
    }

    private static List<RuleEntry> rules(
            RuleEntry template, String object, Permission permission, List<Operation> operations) {
        String name = permission.name(object);
        boolean isPrefix = name.length() > 1 && name.indexOf(STAR) == name.length() - 1;
        RuleEntry.Builder rule =
                template.toBuilder()
                        .setResource(permission.resource())
                        .setName(isPrefix ? name.substring(0, name.length() - 1) : name)
                        .setIsPrefix(isPrefix);
        return operations.stream().map(one -> rule.setOperation(one).build()).toList();
    }

    /// `rule` with the plainest spelling of its principal and its host.
    static RuleEntry plain(RuleEntry rule) {
        RuleEntry.Builder plain = rule.toBuilder();
        Principal.of(rule.getPrincipal()).map(Principal::spelled).ifPresent(plain::setPrincipal);
        Network.plain(rule.getHost()).ifPresent(plain::setHost);
        return plain.setIsPrefix(rule.getIsPrefix() && Permission.hasNames(rule.getResource()))
                .build();
    }

    /// `rules` as lines. Operations that add up to an action are shown as that action.
    public static List<RuleLine> show(List<RuleEntry> rules) {
        Map<RuleEntry, Set<Operation>> grouped = new LinkedHashMap<>();
        for (RuleEntry rule : rules) {
            grouped.computeIfAbsent(
                            plain(rule).toBuilder().clearOperation().build(), _ -> new TreeSet<>())
                    .add(rule.getOperation());
        }
        List<RuleLine> lines = new ArrayList<>();
        grouped.forEach((rule, operations) -> {
            for (Permission one : Permission.on(rule.getResource())) {
                if (operations.containsAll(one.operations())) {
                    one.operations().forEach(operations::remove);
                    lines.add(line(rule, one.object(name(rule)), one.action().policyName()));
                }
            }
            operations.forEach(rest -> lines.add(line(rule, object(rule, rest), word(rest))));
        });
        return lines.stream().distinct().toList();
    }

    // All on the cluster is shown with the object that says what it is good for.
    private static String object(RuleEntry rule, Operation operation) {
        if (rule.getResource() == RESOURCE_CLUSTER && operation == OPERATION_ALL) {
            return Authorizer.ACCESS;
        }
        return Permission.on(rule.getResource()).stream()
                .findFirst()
                .map(one -> one.object(name(rule)))
                .orElseGet(() -> word(rule.getResource()) + "s/" + name(rule));
    }

    // A literal name that ends in a star must not look like a prefix.
    private static String name(RuleEntry rule) {
        return Permission.isWildcard(rule)
                ? STAR
                : rule.getName().replace(STAR, "\\*") + (rule.getIsPrefix() ? STAR : "");
    }

    private static RuleLine line(RuleEntry rule, String object, String action) {
        return RuleLine.newBuilder()
                .setPrincipal(
                        Principal.of(rule.getPrincipal())
                                .map(Principal::shown)
                                .orElse(rule.getPrincipal()))
                .setObject(object)
                .setAction(
                        (rule.getDenies() ? "deny " : "")
                                + action
                                + (rule.getHost().isEmpty() ? "" : " from " + rule.getHost()))
                .build();
    }

    /// `line` in a sentence.
    public static String text(RuleLine line) {
        return String.join(" ", line.getPrincipal(), line.getObject(), line.getAction());
    }

    static String word(Enum<?> value) {
        return value.name().replaceFirst("^[A-Z]+_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
