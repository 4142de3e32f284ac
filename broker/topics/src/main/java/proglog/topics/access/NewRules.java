package proglog.topics.access;

import java.util.List;
import java.util.stream.Collectors;
import proglog.security.Authorizer;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;
import proglog.topics.v1.RuleLine;

/// The `lines` of one `acl add`, judged by themselves: each must do what its author reads in it.
record NewRules(List<RuleLine> lines) {

    private static final int MAX_NAMED_DEFECTS = 5;

    /// The rules of all lines. Throws an `IllegalArgumentException` if a line would mislead.
    List<RuleEntry> parse() {
        return lines.stream().flatMap(line -> parse(line).stream()).toList();
    }

    private List<RuleEntry> parse(RuleLine line) {
        List<RuleEntry> rules = RuleLines.parse(line);
        String typed = line.getPrincipal();
        String spelled = typed.startsWith(Principal.USER) ? typed : Principal.USER + typed;
        requireSound(List.of(rules.getFirst().toBuilder().setPrincipal(spelled).build()));
        requireUnambiguous(line, rules.getLast());
        return rules;
    }

    /// Throws an `IllegalArgumentException` if one of the valid `rules` has a defect.
    static void requireSound(List<RuleEntry> rules) {
        List<String> defects = rules.stream().flatMap(RuleChecks::defects).distinct().toList();
        if (!defects.isEmpty()) {
            String more =
                    defects.size() > MAX_NAMED_DEFECTS
                            ? "; and %s more".formatted(defects.size() - MAX_NAMED_DEFECTS)
                            : "";
            throw new IllegalArgumentException(
                    defects.stream()
                            .limit(MAX_NAMED_DEFECTS)
                            .collect(Collectors.joining("; ", "nothing was added: ", more)));
        }
    }

    // An operator means all topics by *. The rule would make an administrator, or deny nothing.
    private void requireUnambiguous(RuleLine line, RuleEntry rule) {
        if (RuleLines.object(line).equals(Authorizer.EVERYTHING)
                && rule.getOperation() == Operation.OPERATION_ALL) {
            throw new IllegalArgumentException(
                    "* is the cluster, and covers no topic or group: for all of those, write 'logs/*,groups/*,transactions/*' all; for Kafka's All on the cluster, which changes users and rules, write %s all"
                            .formatted(Authorizer.ACCESS));
        }
        if (line.getObject().equals(Authorizer.EVERYTHING)
                && rule.getDenies()
                && !line.getAction().startsWith("deny inspect")
                && Permission.exists(RuleEntry.Resource.RESOURCE_TOPIC, rule.getOperation())
                && !lines.contains(line.toBuilder().setObject(Authorizer.LOGS + "*").build())) {
            throw new IllegalArgumentException(
                    "* is the cluster, and a denial there covers no topic: for all topics, write 'logs/*'; for only the cluster and its default log, write %s; for both, write '*,logs/*'"
                            .formatted(RuleLines.CLUSTER));
        }
    }
}
