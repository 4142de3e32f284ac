package proglog.security;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.casbin.jcasbin.model.Assertion;
import org.casbin.jcasbin.model.Model;

/// Lists a policy for admin tools. A line for a role also gives an entry to each member of the
/// role.
final class PolicyEntries {

    private PolicyEntries() {}

    /// The entries that the policy in `model` appears to have. The matcher may ignore some of them.
    static Stream<AclEntry> of(Model model) {
        return of(model, line -> true);
    }

    /// The entries of those lines that `isWanted`.
    static Stream<AclEntry> of(Model model, Predicate<List<String>> isWanted) {
        Assertion lines = definition(model, "p").orElseThrow();
        List<List<String>> roles = definition(model, "g").map(one -> one.policy).orElse(List.of());
        return lines.policy.stream()
                .filter(isWanted)
                .flatMap(line -> entries(List.of(lines.tokens), line, roles))
                .distinct();
    }

    /// The names of the fields of a line `p`.
    static List<String> fields(Model model) {
        return List.of(definition(model, "p").orElseThrow().tokens);
    }

    private static Optional<Assertion> definition(Model model, String key) {
        return Optional.ofNullable(model.model.getOrDefault(key, Map.of()).get(key));
    }

    private static Stream<AclEntry> entries(
            List<String> fields, List<String> line, List<List<String>> roles) {
        String object = line.get(fields.indexOf("p_obj"));
        List<Action> actions = actions(line.get(fields.indexOf("p_act")));
        boolean isAllowed =
                !fields.contains("p_eft") || line.get(fields.indexOf("p_eft")).equals("allow");
        Set<String> subjects = new LinkedHashSet<>();
        addWithMembers(line.get(fields.indexOf("p_sub")), roles, subjects);
        List<AclEntry> entries = new ArrayList<>();
        for (String subject : subjects) {
            for (String one : objects(object)) {
                actions.forEach(action ->
                        entries.add(new AclEntry(new Subject(subject), one, action, isAllowed)));
            }
        }
        return entries.stream();
    }

    // A pattern such as `*-public` or `*/orders` matches both logs and groups.
    private static List<String> objects(String field) {
        String name = field.substring(field.indexOf('/') + 1);
        return field.matches("\\*.+")
                ? List.of(Authorizer.LOGS + name, Authorizer.GROUPS + name)
                : List.of(field);
    }

    // A field that names no action is a pattern, which may match any of them.
    private static List<Action> actions(String field) {
        List<Action> named =
                Stream.of(Action.values()).filter(one -> one.policyName().equals(field)).toList();
        return named.isEmpty() ? List.of(Action.values()) : named;
    }

    private static void addWithMembers(String name, List<List<String>> roles, Set<String> found) {
        if (!name.isBlank() && found.add(name)) {
            roles.stream()
                    .filter(line -> line.get(1).equals(name))
                    .forEach(line -> addWithMembers(line.getFirst(), roles, found));
        }
    }
}
