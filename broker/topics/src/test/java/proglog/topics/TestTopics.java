package proglog.topics;

import java.util.List;
import java.util.Map;
import proglog.topics.catalogue.TopicSettings;
import proglog.topics.placement.ExplicitAssignment;
import proglog.topics.placement.Placement;
import proglog.topics.v1.PartitionEntry;

/// Applies a [TopicCreation] with the default settings to the draft of a placement. Each method
/// returns all partitions of the topic.
public final class TestTopics {

    private static final TopicSettings DEFAULTS =
            new TopicSettings(PartitionEntry.getDefaultInstance());

    private TestTopics() {}

    /// Adds the partitions `from` up to `to`, on the `chosen` nodes if there are any.
    public static List<PartitionEntry> add(
            Placement placement, String topic, int from, int to, ExplicitAssignment... chosen) {
        return creation(topic, from, to, chosen).applyTo(placement, DEFAULTS, false);
    }

    /// Adopts an implicit topic, which then has a partition for each of `chosen`.
    public static List<PartitionEntry> adopt(
            Placement placement, String topic, ExplicitAssignment... chosen) {
        return creation(topic, 0, chosen.length, chosen).applyTo(placement, DEFAULTS, true);
    }

    private static TopicCreation creation(
            String topic, int from, int to, ExplicitAssignment... chosen) {
        return new TopicCreation(topic, from, to, 7, Map.of(), false, List.of(chosen));
    }
}
