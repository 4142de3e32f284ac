package proglog.kafka.groups;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.LiveGroup;

/// Lists the groups of both protocols.
final class GroupSummaries {

    private static final String CLASSIC = "classic";
    private static final String CONSUMER = "consumer";
    private static final String EMPTY = ConsumerGroup.State.EMPTY.shown;

    private GroupSummaries() {}

    /// All groups for ListGroups, sorted by name. The stored ones are decoded outside the lock.
    static Collection<ListedGroup> listed(Coordinator coordinator) {
        Map<String, ListedGroup> all = new TreeMap<>();
        GroupStore store = coordinator.with(Coordinator.Term::store);
        store.groups()
                .forEach((name, group) -> {
                    String type = store.roster(name).isPresent() ? CONSUMER : CLASSIC;
                    all.put(
                            name,
                            listed(name, type, EMPTY, group.getGeneration().getProtocolType()));
                });
        return coordinator.with(led -> {
            led.inUse()
                    .forEach((name, group) -> {
                        if (!group.isUnused() || all.containsKey(name)) {
                            all.put(
                                    name,
                                    listed(
                                            name,
                                            CLASSIC,
                                            group.state().shown,
                                            group.generation().getProtocolType()));
                        }
                    });
            led.epochGroups()
                    .inUse()
                    .forEach((name, group) -> {
                        if (!group.isUnused() || all.containsKey(name)) {
                            all.put(name, listed(name, CONSUMER, group.state(), CONSUMER));
                        }
                    });
            return all.values();
        });
    }

    private static ListedGroup listed(String name, String type, String state, String protocolType) {
        return new ListedGroup()
                .setGroupId(name)
                .setGroupType(type)
                .setGroupState(state)
                .setProtocolType(protocolType);
    }

    /// The groups that are in use with their members, for Proglog's own commands and the console.
    static Map<String, LiveGroup> live(Coordinator.Term led) {
        Map<String, LiveGroup> live = new HashMap<>();
        led.inUse()
                .forEach((name, group) -> {
                    if (!group.isUnused()) {
                        live.put(name, live(group.state().shown, group.generation()).build());
                    }
                });
        led.epochGroups()
                .inUse()
                .forEach((name, group) -> {
                    if (!group.isUnused()) {
                        Generation kind =
                                Generation.newBuilder()
                                        .setProtocolType(CONSUMER)
                                        .setProtocol(Target.assignor(group.members()).shown())
                                        .build();
                        live.put(name, live(group.state(), kind).setRoster(group.roster()).build());
                    }
                });
        return live;
    }

    private static LiveGroup.Builder live(String state, Generation generation) {
        return LiveGroup.newBuilder()
                .setState(state)
                .setGroup(Group.newBuilder().setGeneration(generation));
    }
}
