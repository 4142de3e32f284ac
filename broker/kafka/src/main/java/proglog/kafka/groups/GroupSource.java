package proglog.kafka.groups;

import java.util.Optional;
import java.util.function.Supplier;
import proglog.Deadline;
import proglog.topics.Topics;
import proglog.topics.Transactions;
import proglog.topics.groups.GroupStore;
import proglog.topics.groups.OffsetsRetention;
import proglog.topics.v1.CatalogueState;

/// What the [Coordinator] needs from its node. Thread-safe.
///
/// @param led returns the stored groups, if this node leads their partition
/// @param catalogue returns all partitions, as far as this node knows
/// @param refresh waits until that catalogue is current
/// @param transactions have the pending offsets of groups
record GroupSource(
        Supplier<Optional<GroupStore>> led,
        Supplier<CatalogueState> catalogue,
        Runnable refresh,
        Supplier<OffsetsRetention> retention,
        Optional<Transactions> transactions) {

    static GroupSource of(Topics topics) {
        return new GroupSource(
                topics.groups()::led,
                topics.metadata()::catalogue,
                () -> topics.metadata().refresh(Deadline.never()),
                topics.expiry()::offsetsRetention,
                Optional.of(topics.transactions()));
    }
}
