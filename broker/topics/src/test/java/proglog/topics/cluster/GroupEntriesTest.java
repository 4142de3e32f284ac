package proglog.topics.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.RegistryChanges;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.Registry;

final class GroupEntriesTest {

    private static Registry set(Registry all, String group) {
        return GroupEntries.changed(all, group, "", chosen -> chosen.put("timeout", "2"));
    }

    @Test
    void aProgramThatMakesUpNamesLeavesRoomForOthers() {
        Registry.Builder all = Registry.newBuilder();
        for (int group = 1; group < 3750; group++) {
            all.putGroups(
                    "job-" + group, GroupEntry.newBuilder().putSettings("timeout", "1").build());
        }
        Registry full = set(all.build(), "job-3750");

        assertThatThrownBy(() -> set(full, "job-3751")).hasMessageContaining("'job-#'");
        assertThat(GroupEntries.usage(full)).isEqualTo(1);
        assertThat(set(full, "billing").getGroupsMap()).containsKey("billing");
        Registry ofAnother = GroupEntries.changed(full, "job-0", "ann", one -> one.put("a", "1"));
        assertThat(set(ofAnother, "job-0").getGroupsOrThrow("job-0").getHolder())
                .isEqualTo(Holder.key("ann"));
    }

    @Test
    void atTheLimitAGroupMayStillChangeOrDeleteItsSettings() {
        Registry.Builder all = Registry.newBuilder();
        for (int group = 0; group < GroupEntries.MAX_GROUPS; group++) {
            all.putGroups("g" + group, GroupEntry.newBuilder().putSettings("timeout", "1").build());
        }
        Registry full = all.build();
        assertThatThrownBy(() -> set(full, "new")).hasMessageContaining("--delete-config");

        Registry wanted = set(GroupEntries.changed(full, "g0", "", Map::clear), "g1");

        assertThat(RegistryChanges.after(full, RegistryChanges.between(full, wanted), 0))
                .isEqualTo(wanted);
        assertThat(wanted.getGroupsMap()).containsKey("g1").doesNotContainKey("g0");
    }
}
