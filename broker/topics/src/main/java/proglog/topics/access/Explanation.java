package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import proglog.security.Subject;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleEntry.Resource;
import proglog.topics.v1.RuleLine;

/// Says whether a principal may do something, and by which rule. It asks the methods that decide
/// requests, so it cannot disagree with them.
public final class Explanation {

    private final ClusterAcl acl;
    private final String node;
    private final Subject subject;
    private final Origin origin;
    private final Resource resource;
    private final String name;
    private final List<Operation> operations;

    /// The decision on one action or operation.
    private record Finding(Decision decision, List<Permission> inFile, List<Operation> needed) {}

    // Without a host in `line`, the request comes from one that no rule names.
    private Explanation(
            ClusterAcl acl, String node, RuleLine line, List<RuleEntry> query, String name) {
        Principal principal = Principal.typed(line.getPrincipal());
        this.origin =
                new Origin(
                        Network.parse(query.getFirst().getHost()), principal.certificate(), true);
        this.acl = acl.from(origin);
        this.node = node;
        this.subject = principal.subject();
        this.resource = query.getFirst().getResource();
        this.name = name;
        this.operations = query.stream().map(RuleEntry::getOperation).toList();
    }

    /// Of the request that `line` describes, by the stored rules and the policy file of `node`.
    public static Explanation ofRequest(ClusterAcl acl, String node, RuleLine line) {
        List<RuleEntry> query = RuleLines.parse(line);
        if (query.getFirst().getIsPrefix() || query.getFirst().getDenies()) {
            throw new IllegalArgumentException(
                    "a request has no prefix and is no denial: ask about one name, or about all, as"
                            + " in logs/*");
        }
        if (Network.isCidr(query.getFirst().getHost())) {
            throw new IllegalArgumentException(
                    "a request comes from one address: give --host an address in the network");
        }
        return new Explanation(acl, node, line, query, query.getFirst().getName());
    }

    /// Of a request that the rule `line` matches, for a name that no narrower rule has.
    static Explanation ofRule(ClusterAcl acl, String node, RuleLine line) {
        List<RuleEntry> query = RuleLines.parse(line);
        RuleEntry first = query.getFirst();
        String prefix = Permission.isWildcard(first) ? "" : first.getName();
        return new Explanation(
                acl,
                node,
                line,
                query,
                prefix + (prefix.isEmpty() || first.getIsPrefix() ? ClusterAcl.OTHER : ""));
    }

    public boolean isAllowed() {
        return findings().allMatch(one -> one.decision().isAllowed());
    }

    /// Whether each operation of the request is allowed, or each is denied.
    boolean isWholly(boolean isAllowed) {
        Stream<Operation> asked =
                operations.contains(OPERATION_ALL)
                        ? Stream.of(Operation.values())
                                .filter(one ->
                                        one != OPERATION_ALL && Permission.exists(resource, one))
                        : operations.stream();
        return asked.allMatch(one -> decide(one).isAllowed() == isAllowed);
    }

    /// Why the parts of the request that are allowed, or those that are denied, are so. Each reason
    /// continues that word, as in "by the stored rule …".
    public List<String> reasons(boolean isAllowed) {
        return findings()
                .filter(one -> one.decision().isAllowed() == isAllowed)
                .flatMap(this::reasons)
                .distinct()
                .toList();
    }

    /// Sentences about what else bears on the request.
    public List<String> notes() {
        return Stream.concat(hidingRules(), rulesOfOthers()).toList();
    }

    // A client asks where a resource is before it uses the resource.
    private Stream<String> hidingRules() {
        Decision describing = decide(OPERATION_DESCRIBE);
        return Permission.hasNames(resource) && describing.isStoredDenial() && isAllowed()
                ? quoted(describing.rules())
                        .map("%s denies describe, without which most clients fail"::formatted)
                : Stream.empty();
    }

    private Stream<String> rulesOfOthers() {
        List<RuleEntry> elsewhere =
                acl.matching(subject, resource, name).stream()
                        .filter(rule -> !rule.appliesTo(origin))
                        .filter(rule ->
                                operations.contains(OPERATION_ALL)
                                        || operations.stream().anyMatch(rule::covers))
                        .map(Rule::entry)
                        .toList();
        return quoted(elsewhere).map("%s is for another host or distinguished name"::formatted);
    }

    private Stream<Finding> findings() {
        List<Permission> actions =
                Permission.on(resource).stream()
                        .filter(one ->
                                operations.contains(OPERATION_ALL)
                                        || one.operations().equals(operations))
                        .toList();
        return actions.isEmpty()
                ? operations.stream().map(this::ask)
                : actions.stream().map(this::ask);
    }

    private Finding ask(Permission action) {
        List<Operation> missing =
                action.operations().stream().filter(one -> !decide(one).isAllowed()).toList();
        return new Finding(
                acl.decide(subject, action.object(name), action.action()),
                List.of(action),
                missing.isEmpty() ? action.operations() : missing);
    }

    private Finding ask(Operation operation) {
        return new Finding(
                decide(operation), FileRules.granting(resource, operation), List.of(operation));
    }

    private Decision decide(Operation operation) {
        return resource == RESOURCE_TOPIC
                        && (operation == OPERATION_CREATE || operation == OPERATION_DELETE)
                ? acl.decideOnClusterOrTopic(subject, name, operation)
                : acl.decide(subject, resource, name, operation);
    }

    private Stream<String> reasons(Finding found) {
        Decision decision = found.decision();
        if (decision.isOfFile()) {
            return Stream.of("by the policy file of " + node + lineInFile(found).orElse(""));
        }
        String needed =
                found.needed().stream().map(RuleLines::word).collect(Collectors.joining(", "));
        return decision.rules().isEmpty()
                ? Stream.of("because no rule allows " + needed)
                : quoted(decision.rules()).map("by "::concat);
    }

    private static Stream<String> quoted(List<RuleEntry> rules) {
        return RuleLines.show(rules).stream()
                .map(line -> "the stored rule '%s'".formatted(RuleLines.text(line)));
    }

    // A model's matcher may decide in ways of its own, and then no line can be named.
    private Optional<String> lineInFile(Finding found) {
        return acl.file().entries(subject).stream()
                .filter(line -> line.isAllowed() == found.decision().isAllowed())
                .filter(line ->
                        found.inFile().stream()
                                .anyMatch(one ->
                                        one.action() == line.action()
                                                && one.covers(line.object())
                                                && matches(line.object(), one.object(name))))
                .findFirst()
                .map(line ->
                        " (%s, %s, %s)"
                                .formatted(
                                        line.subject(), line.object(), line.action().policyName()));
    }

    private static boolean matches(String pattern, String object) {
        return object.matches(
                Stream.of(pattern.split("\\*", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")));
    }
}
