package proglog.named;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import proglog.Deadline;
import proglog.consensus.Share;
import proglog.named.v1.GroupEntry;
import proglog.named.v1.Registry;

/// Changes the settings of consumer groups. They are in the registry, because any node serves them,
/// and because they outlast their group, as in Kafka. Thread-safe.
record GroupEntries(RegistryEditor registry) {

    static final int MAX_GROUPS = 5000;

    private static final Share FAMILY = new Share(6);

    /// Returns `all` after `change` has edited the chosen settings of `group`. Unless it
    /// `onlyChecks`, it first makes the cluster use the format for that.
    Registry configured(
            Registry all, String group, Consumer<Map<String, String>> change, boolean onlyChecks) {
        Registry after = changed(all, group, change);
        if (!onlyChecks && after.containsGroups(group)) {
            registry.use(ClusterFormat.GROUP_SETTINGS, "the settings of a group", Deadline.never());
        }
        return after;
    }

    static Registry changed(Registry all, String group, Consumer<Map<String, String>> change) {
        Map<String, String> chosen =
                new HashMap<>(
                        all.getGroupsOrDefault(group, GroupEntry.getDefaultInstance())
                                .getSettingsMap());
        change.accept(chosen);
        if (chosen.isEmpty()) {
            return all.toBuilder().removeGroups(group).build();
        }
        if (!all.containsGroups(group)) {
            requireRoom(all, Share.family(group));
        }
        return all.toBuilder()
                .putGroups(group, GroupEntry.newBuilder().putAllSettings(chosen).build())
                .build();
    }

    /// The used fraction of the fullest family's share, or of the whole limit.
    static double usage(Registry all) {
        Map<String, Integer> families = new HashMap<>();
        all.getGroupsMap()
                .keySet()
                .forEach(group -> families.merge(Share.family(group), 1, Integer::sum));
        return families.values().stream()
                .mapToDouble(own -> FAMILY.usage(own, MAX_GROUPS, all.getGroupsCount()))
                .reduce((double) all.getGroupsCount() / MAX_GROUPS, Math::max);
    }

    private static void requireRoom(Registry all, String family) {
        long own =
                all.getGroupsMap().keySet().stream()
                        .map(Share::family)
                        .filter(family::equals)
                        .count();
        long others = all.getGroupsCount() - own;
        if (all.getGroupsCount() >= MAX_GROUPS
                || own >= Math.max(1, FAMILY.of(MAX_GROUPS, others))) {
            throw Rejection.failedPrecondition(
                    ("%s groups named like '%s' and %s others have settings, which is the limit:"
                         + " delete those of abandoned groups with kafka-configs --delete-config")
                            .formatted(own, family, others));
        }
    }
}
