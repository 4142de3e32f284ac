package proglog.topics.access;

import java.util.List;
import java.util.stream.Stream;
import proglog.topics.v1.RuleEntry;

/// What the ACL says about a request, and why. Immutable.
///
/// @param isOfFile whether the policy file has decided
/// @param rules the stored rules that have decided otherwise; none if no rule matches
record Decision(boolean isAllowed, boolean isOfFile, List<RuleEntry> rules) {

    static final Decision NO_RULE = new Decision(false, false, List.of());
    static final Decision ALLOWED_BY_FILE = new Decision(true, true, List.of());
    static final Decision DENIED_BY_FILE = new Decision(false, true, List.of());

    static Decision by(RuleEntry rule) {
        return new Decision(!rule.getDenies(), false, List.of(rule));
    }

    boolean isStoredDenial() {
        return !isAllowed && !rules.isEmpty();
    }

    /// The decision of the stored rules on a request that needs both this and `other`.
    Decision and(Decision other) {
        if (isAllowed && other.isAllowed) {
            return new Decision(
                    true,
                    false,
                    Stream.concat(rules.stream(), other.rules.stream()).distinct().toList());
        }
        return isStoredDenial() || other.isAllowed ? this : other;
    }
}
