package proglog.named;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import proglog.Deadline;
import proglog.named.v1.GroupEntry;
import proglog.named.v1.Registry;

/// Changes the settings of consumer groups. They are in the registry, because any node serves them,
/// and because they outlast their group, as in Kafka. Thread-safe.
record GroupEntries(RegistryEditor registry) {

    static final int MAX_GROUPS = 5000;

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
        if (!all.containsGroups(group) && all.getGroupsCount() >= MAX_GROUPS) {
            throw Rejection.failedPrecondition(
                    ("%s groups have settings, which is the limit: delete those of abandoned groups"
                                    + " with kafka-configs --delete-config")
                            .formatted(MAX_GROUPS));
        }
        return all.toBuilder()
                .putGroups(group, GroupEntry.newBuilder().putAllSettings(chosen).build())
                .build();
    }
}
