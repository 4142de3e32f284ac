package proglog.kafka.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.kafka.protocol.KafkaErrors;
import proglog.kafka.protocol.Limits;
import proglog.text.VisibleText;
import proglog.topics.groups.GroupStore;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.Group;

/// Evicts the groups that have been idle longest, while a share of the stored groups' memory is
/// nearly full. [proglog.topics.catalogue.Holdings] say whose groups those are.
record GroupEviction(Coordinator coordinator, GroupSource source) {

    private static final Logger logger = LoggerFactory.getLogger(GroupEviction.class);

    // A consumer that assigns itself partitions is no member, and shows only by its commits.
    private static final Duration IDLE = Duration.ofMinutes(1);

    void run() {
        var _ = KafkaErrors.ofGroup(this::evict);
    }

    private void evict() {
        GroupStore store = coordinator.with(Coordinator.Term::store);
        Instant lastUse = store.clock().reached().minus(IDLE);
        List<String> surplus = store.surplus(Limits.GROUPS_BYTES, lastUse);
        int evicted = 0;
        for (List<String> names : GroupRemoval.inBatches(surplus)) {
            evicted += evict(store, names, lastUse);
        }
        if (evicted > 0) {
            logger.warn(
                    "evicted {} idle consumer groups such as '{}' with their offsets, because their"
                            + " principal holds the most of the memory for groups: reuse a"
                            + " group.id, delete abandoned groups, or set offsets-retention",
                    evicted,
                    VisibleText.brief(surplus.getFirst()));
        }
    }

    private int evict(GroupStore store, List<String> names, Instant lastUse) {
        Map<Group, Group.Builder> deletions = new HashMap<>();
        for (String name : names) {
            Group group = store.groups().get(name);
            if (group != null && !OffsetsRetention.lastUse(group).isAfter(lastUse)) {
                deletions.put(group, Group.newBuilder().setName(name).setIsDeleted(true));
            }
        }
        return new GroupRemoval(coordinator, source)
                .change(deletions, GroupExpiry::describeEviction);
    }
}
