package proglog.named;

import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_CREATE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.named.v1.RuleEntry.Operation.OPERATION_WRITE;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_CLUSTER;
import static proglog.named.v1.RuleEntry.Resource.RESOURCE_TOPIC;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import proglog.named.v1.RuleEntry;
import proglog.named.v1.RuleEntry.Operation;
import proglog.named.v1.RuleEntry.Resource;
import proglog.security.PrincipalName;
import proglog.security.Subject;

/// One version of the stored rules, arranged so that a question takes a few hash lookups.
/// Immutable.
final class RuleIndex {

    private final Map<Key, Integer> operations = new HashMap<>(); // as bits
    // For each principal that has a rule, the lengths of its prefixes.
    private final Map<String, Set<Integer>> prefixLengths = new HashMap<>();

    private record Key(String principal, Resource resource, String name, boolean isPrefix) {}

    RuleIndex(List<RuleEntry> rules) {
        for (RuleEntry rule : rules) {
            String principal = PrincipalName.of(rule.getPrincipal());
            operations.merge(
                    new Key(principal, rule.getResource(), rule.getName(), rule.getIsPrefix()),
                    implied(rule.getOperation()),
                    (one, other) -> one | other);
            Set<Integer> lengths = prefixLengths.computeIfAbsent(principal, _ -> new HashSet<>());
            if (rule.getIsPrefix()) {
                lengths.add(rule.getName().length());
            }
        }
    }

    private static int implied(Operation operation) {
        return switch (operation) {
            case OPERATION_ALL -> -1;
            case OPERATION_READ, OPERATION_WRITE, OPERATION_DELETE, OPERATION_ALTER ->
                    bit(operation) | bit(OPERATION_DESCRIBE);
            case OPERATION_ALTER_CONFIGS -> bit(operation) | bit(OPERATION_DESCRIBE_CONFIGS);
            default -> bit(operation);
        };
    }

    private static int bit(Operation operation) {
        return operation == Operation.UNRECOGNIZED ? 0 : 1 << operation.getNumber();
    }

    boolean hasRuleFor(Subject subject) {
        return prefixLengths.containsKey(subject.name())
                || prefixLengths.containsKey(PrincipalName.EVERYONE);
    }

    boolean allows(Subject subject, Resource resource, String name, Operation operation) {
        int allowed =
                allowed(subject.name(), resource, name)
                        | allowed(PrincipalName.EVERYONE, resource, name);
        return (allowed & bit(operation)) != 0
                || (resource == RESOURCE_TOPIC
                        && operation == OPERATION_CREATE
                        && allows(subject, RESOURCE_CLUSTER, Permission.CLUSTER_NAME, operation));
    }

    private int allowed(String principal, Resource resource, String name) {
        Set<Integer> lengths = prefixLengths.get(principal);
        if (lengths == null) {
            return 0;
        }
        int allowed = find(new Key(principal, resource, Permission.ANY_NAME, false));
        if (name.equals(Permission.ANY_NAME)) { // the question is about all names
            return allowed;
        }
        for (int length : lengths) {
            if (length <= name.length()) {
                allowed |= find(new Key(principal, resource, name.substring(0, length), true));
            }
        }
        return allowed | find(new Key(principal, resource, name, false));
    }

    private int find(Key key) {
        return operations.getOrDefault(key, 0);
    }
}
