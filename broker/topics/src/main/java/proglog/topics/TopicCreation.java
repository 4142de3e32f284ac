package proglog.topics;

import io.grpc.Status;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.placement.ExplicitAssignment;
import proglog.topics.placement.Founding;
import proglog.topics.placement.Placement;
import proglog.topics.replicas.Calls;
import proglog.topics.v1.PartitionEntry;

/// A request to add the partitions `from` up to `to` to a topic that has `from`. Immutable.
///
/// A topic that was created on first use is *implicit*. While it is empty, an explicit creation
/// *adopts* it. Adoption keeps every partition, so a record that arrives at the same moment is not
/// lost. For that reason a request for fewer partitions adopts nothing.
///
/// @param requestId by which a retry is recognised
/// @param settings of a new topic; further partitions inherit those of the first
/// @param assignments of the partitions from `from` on; empty if the cluster chooses their nodes
record TopicCreation(
        String topic,
        int from,
        int to,
        long requestId,
        Map<String, String> settings,
        boolean isImplicit,
        List<ExplicitAssignment> assignments) {

    private static final SecureRandom RANDOM = new SecureRandom();

    /// If it equalled the id that has created the topic, the request would pass for a retry.
    static long newRequestId() {
        return RANDOM.nextLong(1, Long.MAX_VALUE);
    }

    /// Whether it adopts the topic with these `partitions`, provided that they are empty.
    boolean mayAdopt(List<PartitionEntry> partitions) {
        return !isImplicit
                && from == 0
                && !partitions.isEmpty()
                && partitions.size() <= to
                && partitions.stream().allMatch(PartitionEntry::getIsImplicit);
    }

    /// Makes the creation in the draft of `after`, and returns all partitions of the topic.
    ///
    /// @param checked its [#settings]
    /// @param adopts whether it [#mayAdopt] the topic, and the topic is empty
    List<PartitionEntry> applyTo(Placement after, TopicSettings checked, boolean adopts) {
        List<PartitionEntry> there = after.draft().partitions(topic);
        if (there.size() >= to && there.get(from).getRequestId() == requestId) {
            return there;
        }

        if (!adopts) {
            requireEndAt(there.size());
        }
        if (there.isEmpty()) {
            PartitionNames.requireUnreserved(topic);
        }
        TopicSettings model = from == 0 ? checked : new TopicSettings(there.getFirst());
        for (PartitionEntry partition : there) {
            PartitionEntry.Builder kept = model.copyTo(partition.toBuilder()).clearIsImplicit();
            if (adopts) {
                kept.setRequestId(requestId);
            }
            if (partition.getIsImplicit() && there.size() < to) {
                kept.setGrownMillis(System.currentTimeMillis());
            }
            Optional<ExplicitAssignment> chosen = assignment(partition);
            after.draft()
                    .put(
                            chosen.isPresent()
                                    ? chosen.get().reassigned(kept.build(), after)
                                    : kept.build());
        }
        for (int added = 0, wanted = to - there.size(); added < wanted; added++) {
            PartitionEntry partition = model.copyTo(newPartition(there.size() + added)).build();
            Optional<ExplicitAssignment> chosen = assignment(partition);
            PartitionEntry founded =
                    chosen.isPresent()
                            ? chosen.get().founded(partition, after)
                            : new Founding(after).of(partition, added, wanted);
            after.draft().put(founded);
        }
        return after.draft().partitions(topic);
    }

    private Optional<ExplicitAssignment> assignment(PartitionEntry partition) {
        int place = PartitionNames.index(partition.getName()) - from;
        return assignments.isEmpty() || place < 0
                ? Optional.empty()
                : Optional.of(assignments.get(place));
    }

    private void requireEndAt(int partitions) {
        if (partitions > from) {
            throw Status.ALREADY_EXISTS
                    .withDescription(
                            "there is a %s '%s' already; choose another name, or delete it first"
                                    .formatted(
                                            from == 0 ? "topic" : "partition",
                                            PartitionNames.of(topic, from)))
                    .asRuntimeException();
        }
        if (partitions < from) {
            throw Calls.unknown(PartitionNames.of(topic, partitions));
        }
    }

    private PartitionEntry.Builder newPartition(int partition) {
        return PartitionEntry.newBuilder()
                .setName(PartitionNames.of(topic, partition))
                .setId(RANDOM.nextLong(1, Long.MAX_VALUE)) // which PartitionIds replaces
                .setRequestId(requestId)
                .setCreatedMillis(System.currentTimeMillis())
                .setIsImplicit(isImplicit);
    }
}
