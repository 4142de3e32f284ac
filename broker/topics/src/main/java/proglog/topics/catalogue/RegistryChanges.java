package proglog.topics.catalogue;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.RegistryChange;
import proglog.topics.v1.RuleEntry;
import proglog.topics.v1.UserEntry;

/// Computes and applies the difference between two registries. A Raft entry holds only that
/// difference, so its size does not depend on the number of users and rules.
public final class RegistryChanges {

    private RegistryChanges() {}

    /// The change that turns `before` into `after`.
    public static RegistryChange between(Registry before, Registry after) {
        Registry.Builder put = Registry.newBuilder();
        Registry.Builder delete = Registry.newBuilder();
        compare(
                before.getNodesMap(),
                after.getNodesMap(),
                put::putNodes,
                name -> delete.putNodes(name, NodeEntry.getDefaultInstance()));
        compare(
                before.getUsersMap(),
                after.getUsersMap(),
                put::putUsers,
                name -> delete.putUsers(name, UserEntry.getDefaultInstance()));
        compare(
                before.getGroupsMap(),
                after.getGroupsMap(),
                put::putGroups,
                name -> delete.putGroups(name, GroupEntry.getDefaultInstance()));
        put.addAllRules(rulesOnlyIn(after, before));
        delete.addAllRules(rulesOnlyIn(before, after));
        if (!after.getSecret().equals(before.getSecret())) {
            put.setSecret(after.getSecret());
        }
        if (after.getCancellations() != before.getCancellations()) {
            put.setCancellations(after.getCancellations());
        }
        if (!after.getAgeClock().equals(before.getAgeClock())) {
            put.setAgeClock(after.getAgeClock());
        }
        return RegistryChange.newBuilder()
                .setRevision(before.getRevision())
                .setPut(put)
                .setDelete(delete)
                .build();
    }

    private static <T> void compare(
            Map<String, T> before,
            Map<String, T> after,
            BiConsumer<String, T> put,
            Consumer<String> delete) {
        after.forEach((name, entry) -> {
            if (!entry.equals(before.get(name))) {
                put.accept(name, entry);
            }
        });
        before.keySet().stream().filter(name -> !after.containsKey(name)).forEach(delete);
    }

    private static Set<RuleEntry> rulesOnlyIn(Registry one, Registry other) {
        Set<RuleEntry> rules = new LinkedHashSet<>(one.getRulesList());
        rules.removeAll(new HashSet<>(other.getRulesList()));
        return rules;
    }

    public static boolean isEmpty(RegistryChange change) {
        return change.getPut().getSerializedSize() + change.getDelete().getSerializedSize() == 0;
    }

    /// The registry after `change`, which is the entry at `index`.
    public static Registry after(Registry before, RegistryChange change, long index) {
        if (change.getRevision() != before.getRevision()) {
            return before;
        }
        Registry.Builder after =
                before.toBuilder()
                        .clearRules()
                        .addAllRules(rulesOnlyIn(before, change.getDelete()));
        change.getDelete().getNodesMap().keySet().forEach(after::removeNodes);
        change.getDelete().getUsersMap().keySet().forEach(after::removeUsers);
        change.getDelete().getGroupsMap().keySet().forEach(after::removeGroups);
        if (change.getPut().hasAgeClock()) {
            after.clearAgeClock();
        }
        return after.mergeFrom(change.getPut()).setRevision(index).build();
    }
}
