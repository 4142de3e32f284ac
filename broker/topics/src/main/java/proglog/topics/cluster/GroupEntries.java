package proglog.topics.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.catalogue.Holdings.Claim;
import proglog.topics.catalogue.Rejection;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.Registry;

/// Changes the settings of consumer groups. They are in the registry, because any node serves them,
/// and because they outlast their group, as in Kafka. Thread-safe.
public final class GroupEntries {

    static final int MAX_GROUPS = 5000;

    private GroupEntries() {}

    /// Returns `all` after `change` has edited the chosen settings of `group`.
    public static Registry changed(
            Registry all, String group, String principal, Consumer<Map<String, String>> change) {
        GroupEntry.Builder entry =
                all.getGroupsOrDefault(group, GroupEntry.getDefaultInstance()).toBuilder();
        Map<String, String> chosen = new HashMap<>(entry.getSettingsMap());
        change.accept(chosen);
        if (chosen.isEmpty()) {
            return all.toBuilder().removeGroups(group).build();
        }
        if (!all.containsGroups(group)) {
            requireRoom(all, Holder.of(principal, group));
            entry.setHolder(Holder.key(principal));
        }
        return all.toBuilder()
                .putGroups(group, entry.clearSettings().putAllSettings(chosen).build())
                .build();
    }

    /// The used fraction of the share that is the first to reject.
    public static double usage(Registry all) {
        return holdings(all).usage(MAX_GROUPS);
    }

    private static Holdings holdings(Registry all) {
        Holdings holdings = new Holdings();
        all.getGroupsMap()
                .forEach((group, entry) -> holdings.add(Holder.of(entry.getHolder(), group), 1));
        return holdings;
    }

    private static void requireRoom(Registry all, Holder holder) {
        holdings(all)
                .obstacle(MAX_GROUPS, holder, 1, Claim.NEW)
                .ifPresent(obstacle -> {
                    throw Rejection.failedPrecondition(
                            ("%s of the %s groups that may have settings: delete those of abandoned"
                                            + " groups with kafka-configs --delete-config")
                                    .formatted(obstacle, MAX_GROUPS));
                });
    }
}
