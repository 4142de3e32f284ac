package proglog.kafka.groups;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import proglog.text.VisibleText;
import proglog.topics.MetadataCache;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.GroupEntry;
import proglog.topics.v1.PartitionEntry;

/// The topics, their recoveries and the settings of groups as the [Coordinator] has last seen them.
/// Its lock guards this.
final class KnownTopics {

    private static final Logger logger = LoggerFactory.getLogger(Coordinator.class);

    private Optional<CatalogueState> catalogue = Optional.empty();
    private TopicLayout topics = TopicLayout.NONE;
    private Map<Long, Integer> epochs = Map.of();

    /// The same object for as long as no topic changes.
    TopicLayout topics() {
        return topics;
    }

    /// The epochs of the partitions that were ever recovered, by their ids.
    Map<Long, Integer> epochs() {
        return epochs;
    }

    /// The settings of the group `name`.
    GroupEntry settings(String name) {
        return catalogue
                .map(all -> all.getRegistry().getGroupsMap().get(name))
                .orElse(GroupEntry.getDefaultInstance());
    }

    /// Takes note of `latest`. Not every client detects truncation, so the members of `groups` that
    /// were reading a partition when it was recovered must return to their committed offsets. An
    /// [EpochGroup] sees to that itself.
    void lookAt(CatalogueState latest, Map<String, ConsumerGroup> groups, long now) {
        boolean isSame = catalogue.equals(Optional.of(latest));
        catalogue = Optional.of(latest); // the same object makes the next comparison quick
        if (isSame) {
            return;
        }
        TopicLayout view = TopicLayout.of(MetadataCache.all(latest));
        topics = view.equals(topics) ? topics : view;
        List<PartitionEntry> recovered =
                latest.getPartitionsMap().values().stream()
                        .filter(partition -> History.of(partition).epoch() > 0)
                        .toList();
        Map<Long, Integer> before = epochs;
        epochs =
                recovered.stream()
                        .collect(
                                Collectors.toMap(
                                        PartitionEntry::getId,
                                        partition -> History.of(partition).epoch(),
                                        Math::max)); // an earlier version may have repeated an id
        if (!epochs.equals(before)) {
            groups.forEach((name, group) -> rewind(name, group, recovered, now));
        }
    }

    private void rewind(
            String name, ConsumerGroup group, List<PartitionEntry> recovered, long now) {
        Optional<Set<String>> subscribed = CommitsApi.subscribed(group.subscriptions());
        recovered.stream()
                .filter(partition ->
                        group.logEpoch(partition.getId()) < History.of(partition).epoch())
                .map(PartitionEntry::getName)
                .filter(partition ->
                        subscribed
                                .map(all -> all.contains(PartitionNames.topic(partition)))
                                .orElse(true))
                .findAny()
                .ifPresent(partition -> {
                    logger.warn(
                            "partition '{}' was recovered, so the members of the group '{}'"
                                    + " return to their committed offsets",
                            partition,
                            VisibleText.line(name));
                    group.rewind(now);
                });
    }
}
