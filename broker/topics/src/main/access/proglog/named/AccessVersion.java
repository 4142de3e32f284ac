package proglog.named;

import proglog.named.v1.Registry;

/// One version of the stored users and rules. Immutable.
///
/// @param isLoaded false while the node cannot know them
record AccessVersion(Registry registry, RuleIndex rules, boolean isLoaded) {

    static final AccessVersion EMPTY = of(Registry.getDefaultInstance());
    static final AccessVersion UNKNOWN = new AccessVersion(EMPTY.registry, EMPTY.rules, false);

    static AccessVersion of(Registry registry) {
        return new AccessVersion(registry, new RuleIndex(registry.getRulesList()), true);
    }
}
