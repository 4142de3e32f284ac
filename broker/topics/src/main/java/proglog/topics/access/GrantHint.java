package proglog.topics.access;

import java.util.List;
import java.util.Optional;
import proglog.security.PrincipalName;
import proglog.security.Subject;
import proglog.text.ShellCommand;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleLine;

/// The `acl add` that gives `client` the `grant` on the resource `name`, and nothing else.
record GrantHint(Subject client, Grant grant, String name) {

    /// Empty if that command would read the client's name or the resource's as something else.
    Optional<ShellCommand> command() {
        RuleLine line =
                RuleLine.newBuilder()
                        .setPrincipal(PrincipalName.whole(client))
                        .setObject(grant.object(name))
                        .setAction(grant.leastWord())
                        .build();
        return Optional.of(
                        ShellCommand.of("proglog acl add")
                                .argument(line.getPrincipal())
                                .argument(line.getObject())
                                .argument(line.getAction()))
                .filter(command -> command.text().isPresent() && isExact(line));
    }

    // The command takes a comma for the end of an object, and a * for a pattern.
    private boolean isExact(RuleLine line) {
        if (Permission.hasNames(grant.resource()) && line.getObject().matches("(?s).*[,*].*")) {
            return false;
        }
        try {
            List<RuleEntry> rules = new NewRules(List.of(line)).parse();
            Subject named = Principal.typed(line.getPrincipal()).subject();
            return named.equals(client)
                    && !named.name().equals(PrincipalName.EVERYONE)
                    && rules.stream().allMatch(rule -> rule.getResource() == grant.resource());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
