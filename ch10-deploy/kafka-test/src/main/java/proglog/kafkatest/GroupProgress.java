package proglog.kafkatest;

import static proglog.kafkatest.HostClients.result;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/// Finds out what a consumer group has yet to do, in the [Host]. Each finding is a phrase for a
/// person. Not thread-safe.
record GroupProgress(
        HostClients clients, Admin admin, Consumer<byte[], byte[]> consumer, String group)
        implements AutoCloseable {

    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    static GroupProgress open(HostClients clients, String group) {
        return new GroupProgress(clients, clients.admin(), clients.consumer(), group);
    }

    /// Nothing once the group has `members`, and they fetch from all their partitions.
    List<String> unassigned(int members) {
        ConsumerGroupDescription now = describe(group).orElse(null);
        if (now == null) {
            return absent();
        } else if (now.members().size() < members) {
            return List.of("it has %s of %s members".formatted(now.members().size(), members));
        }
        Map<TopicPartition, String> owners = owners(now);
        List<String> missing = new ArrayList<>(unsettled(now, owners));
        // A fetch names no group, and the members of several groups may have one client id.
        List<Map<TopicPartition, String>> ofAllGroups =
                groups().stream()
                        .flatMap(one -> describe(one).stream())
                        .map(GroupProgress::owners)
                        .toList();
        owners.forEach((partition, client) -> {
            long readers =
                    ofAllGroups.stream().filter(one -> client.equals(one.get(partition))).count();
            if (clients.node().fetchers(client, partition.topic(), partition.partition())
                    < Math.max(1, readers)) {
                missing.add("'%s' has not begun to fetch from %s".formatted(client, partition));
            }
        });
        return List.copyOf(missing);
    }

    /// Nothing once no committed record lies at or after the group's offsets, in the topics of its
    /// members. Without members, the topics of its offsets count.
    List<String> unprocessed() {
        ConsumerGroupDescription now = describe(group).orElse(null);
        if (now == null) {
            return absent();
        }
        Map<TopicPartition, String> owners = owners(now);
        Map<TopicPartition, OffsetAndMetadata> commits =
                result(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        if (now.members().isEmpty() && commits.isEmpty()) {
            return List.of("it has no member, and has committed no offset");
        }
        List<String> missing = new ArrayList<>(unsettled(now, owners));
        Set<TopicPartition> known = owners.isEmpty() ? commits.keySet() : owners.keySet();
        Map<TopicPartition, Long> firsts = firstRecords(allOfTheirTopics(known), commits);
        Map<TopicPartition, Long> ends = consumer.endOffsets(firsts.keySet());
        firsts.forEach((partition, first) -> {
            long end = ends.getOrDefault(partition, first);
            String owner = owners.get(partition);
            missing.add(
                    "%s is %s behind, at offset %s of %s, and %s"
                            .formatted(
                                    partition,
                                    end - first,
                                    first,
                                    end,
                                    owner == null
                                            ? "has no member"
                                            : "belongs to '" + owner + "'"));
        });
        return List.copyOf(missing);
    }

    private Optional<ConsumerGroupDescription> describe(String name) {
        try {
            return result(admin.describeConsumerGroups(List.of(name)).all()).values().stream()
                    .findAny();
        } catch (IllegalArgumentException rejected) {
            if (rejected.getCause() instanceof GroupIdNotFoundException) {
                return Optional.empty();
            }
            throw rejected;
        }
    }

    private List<String> absent() {
        return List.of("no consumer has joined it, and the broker's groups are " + groups());
    }

    private List<String> groups() {
        return result(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all()).stream()
                .map(GroupListing::groupId)
                .sorted()
                .toList();
    }

    // The client id of each partition's member.
    private static Map<TopicPartition, String> owners(ConsumerGroupDescription now) {
        Map<TopicPartition, String> owners = new TreeMap<>(ORDER);
        for (MemberDescription member : now.members()) {
            member.assignment()
                    .topicPartitions()
                    .forEach(one -> owners.put(one, member.clientId()));
        }
        return owners;
    }

    private static List<String> unsettled(
            ConsumerGroupDescription now, Map<TopicPartition, String> owners) {
        if (now.members().isEmpty()) {
            return List.of();
        } else if (now.groupState() != GroupState.STABLE) {
            return List.of("it is rebalancing, in the state " + now.groupState());
        }
        return owners.isEmpty()
                ? List.of("its members have no partition, so their topics may not exist")
                : List.of();
    }

    private List<TopicPartition> allOfTheirTopics(Set<TopicPartition> some) {
        Set<String> topics = some.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return consumer.listTopics().entrySet().stream()
                .flatMap(one ->
                        topics.contains(one.getKey()) ? one.getValue().stream() : Stream.of())
                .map(one -> new TopicPartition(one.topic(), one.partition()))
                .toList();
    }

    // A commit below the end says nothing yet: only aborted records may follow it, or none.
    private Map<TopicPartition, Long> firstRecords(
            List<TopicPartition> partitions, Map<TopicPartition, OffsetAndMetadata> commits) {
        consumer.assign(partitions);
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata commit = commits.get(partition);
            consumer.seek(partition, commit == null ? 0 : commit.offset());
        }
        Map<TopicPartition, Long> firsts = new TreeMap<>(ORDER);
        HostClients.readToEnd(
                consumer,
                record -> {
                    firsts.put(
                            new TopicPartition(record.topic(), record.partition()),
                            record.offset());
                    return false;
                });
        return firsts;
    }

    @Override
    public void close() {
        try (admin;
                consumer) {
            // Both are closed.
        }
    }
}
