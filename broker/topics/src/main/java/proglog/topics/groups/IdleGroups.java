package proglog.topics.groups;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import proglog.topics.catalogue.Holder;
import proglog.topics.catalogue.Holdings;
import proglog.topics.v1.Group;

/// Chooses the stored groups that make room when their memory is nearly full. Thread-safe.
record IdleGroups(GroupStore.State state) {

    /// Not the decoded group, because all groups together would not fit into the heap.
    private record Idle(String name, Holder holder, long bytes, Instant since) {}

    /// The names of the groups that must go for `limit`, the longest idle first. None of them has
    /// had a member or a commit after `lastUse`.
    List<String> surplus(long limit, Instant lastUse) {
        Holdings holdings = state.holdings();
        if (holdings.payer(limit).isEmpty()) {
            return List.of();
        }
        List<Idle> mayGo =
                state.all()
                        .filter(group -> !state.rosters().hasMembers(group))
                        .map(this::idle)
                        .filter(one -> one.since().isAfter(Instant.EPOCH)) // or not dated yet
                        .filter(one -> !one.since().isAfter(lastUse))
                        .sorted(Comparator.comparing(Idle::since))
                        .toList();
        return holdings.surplus(limit, mayGo, Idle::holder, Idle::bytes).stream()
                .map(Idle::name)
                .toList();
    }

    private Idle idle(Group group) {
        return new Idle(
                group.getName(),
                GroupStore.State.holder(group),
                GroupStore.State.bytes(group) + state.rosters().bytes(group.getName()),
                OffsetsRetention.lastUse(group));
    }
}
