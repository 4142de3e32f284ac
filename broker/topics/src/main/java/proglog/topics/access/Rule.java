package proglog.topics.access;

import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALL;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_ALTER_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DELETE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_DESCRIBE_CONFIGS;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_READ;
import static proglog.topics.v1.RuleEntry.Operation.OPERATION_WRITE;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.RuleEntry.Operation;

/// A stored rule that can match a client, with its principal and its host parsed. Immutable.
record Rule(RuleEntry entry, Principal principal, Optional<Network> host) {

    private static final Set<Operation> IMPLYING_DESCRIBE =
            EnumSet.of(OPERATION_READ, OPERATION_WRITE, OPERATION_DELETE, OPERATION_ALTER);

    /// Empty if `entry` can match no client. Kafka stores such a binding, too.
    static Optional<Rule> of(RuleEntry entry) {
        Optional<Network> host = Network.parse(entry.getHost());
        return Principal.of(entry.getPrincipal())
                .filter(_ -> host.isPresent() || entry.getHost().isEmpty())
                .map(principal -> new Rule(entry, principal, host));
    }

    /// Whether it is limited to a host, a network or a distinguished name.
    boolean isLimited() {
        return host.isPresent() || principal.certificate().isPresent();
    }

    boolean appliesTo(Origin origin) {
        if (!origin.isKnown()) {
            return entry.getDenies() || !isLimited();
        }
        return (host.isEmpty() || origin.host().filter(host.get()::contains).isPresent())
                && (principal.certificate().isEmpty()
                        || principal.certificate().equals(origin.certificate()));
    }

    /// As in Kafka, a denial implies nothing.
    boolean covers(Operation requested) {
        Operation own = entry.getOperation();
        if (own == requested || own == OPERATION_ALL) {
            return true;
        }
        return !entry.getDenies()
                && ((requested == OPERATION_DESCRIBE && IMPLYING_DESCRIBE.contains(own))
                        || (requested == OPERATION_DESCRIBE_CONFIGS
                                && own == OPERATION_ALTER_CONFIGS));
    }
}
