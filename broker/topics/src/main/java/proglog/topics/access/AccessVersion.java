package proglog.topics.access;

import proglog.topics.v1.Registry;
import proglog.topics.v1.RuleEntry;

/// One version of the stored users and rules. Immutable.
///
/// @param isLoaded false while the node cannot know that they are current
record AccessVersion(Registry registry, RuleIndex rules, boolean isLoaded) {

    static final AccessVersion EMPTY = of(Registry.getDefaultInstance());
    static final AccessVersion UNKNOWN = early(Registry.getDefaultInstance());

    static AccessVersion of(Registry registry) {
        return new AccessVersion(registry, new RuleIndex(registry.getRulesList()), true);
    }

    /// Of a `registry` that may be out of date only the denials count, or a restart would lift them
    /// for the clients that the policy file admits.
    static AccessVersion early(Registry registry) {
        return new AccessVersion(
                registry,
                new RuleIndex(
                        registry.getRulesList().stream().filter(RuleEntry::getDenies).toList()),
                false);
    }
}
