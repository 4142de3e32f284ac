package proglog.topics.groups;

import com.google.protobuf.ByteString;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import proglog.logs.v1.GroupInfo;
import proglog.topics.catalogue.History;
import proglog.topics.catalogue.PartitionNames;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.Member;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.RosterMember;

/// Describes consumer groups, with their subscriptions, assignments and committed offsets in some
/// partitions. Immutable.
public final class GroupDescriptions {

    private final Map<Long, PartitionEntry> byId = new HashMap<>();
    private final Set<String> names = new HashSet<>();

    public GroupDescriptions(List<PartitionEntry> shown) {
        for (PartitionEntry partition : shown) {
            byId.put(partition.getId(), partition);
            names.add(partition.getName());
        }
    }

    public GroupInfo of(LiveGroup live) {
        Group group = live.getGroup();
        Generation generation = group.getGeneration();
        boolean isStable = live.getState().equals(GroupStore.STABLE);
        boolean hasPartitions =
                isStable && generation.getProtocolType().equals(GroupStore.CONSUMER);
        GroupInfo.Builder info =
                GroupInfo.newBuilder()
                        .setName(group.getName())
                        .setState(live.getState())
                        .setProtocolType(generation.getProtocolType())
                        .setProtocol(isStable ? generation.getProtocol() : "");
        for (Member member : generation.getMembersList()) {
            info.addMembersBuilder()
                    .setId(member.getId())
                    .setClientId(member.getClientId())
                    .setInstanceId(member.getInstanceId())
                    .setHost(member.getHost().replaceFirst("^/", ""))
                    .addAllAssigned(hasPartitions ? assigned(member) : List.of());
        }
        for (RosterMember member : live.getRoster().getMembersList()) {
            info.addMembersBuilder()
                    .setId(member.getId())
                    .setClientId(member.getClientId())
                    .setInstanceId(member.getInstanceId())
                    .setHost(member.getHost().replaceFirst("^/", ""))
                    .addAllAssigned(owned(member));
        }
        group.getCommitsMap().keySet().stream()
                .flatMap(id -> Stream.ofNullable(byId.get(id)))
                .sorted(Comparator.comparing(PartitionEntry::getName, PartitionNames.ORDER))
                .map(partition -> offset(partition, group.getCommitsOrThrow(partition.getId())))
                .filter(offset -> offset.getOffset() >= 0)
                .forEach(info::addOffsets);
        return info.addAllSubscribed(subscribed(live)).build();
    }

    private List<String> subscribed(LiveGroup live) {
        Generation generation = live.getGroup().getGeneration();
        Set<String> topics = new TreeSet<>();
        if (generation.getProtocolType().equals(GroupStore.CONSUMER)) {
            generation.getMembersList().forEach(member -> topics.addAll(subscribed(member)));
        }
        for (RosterMember member : live.getRoster().getMembersList()) {
            topics.addAll(member.getTopicsList());
            topics.addAll(member.getMatchedList());
        }
        return topics.stream().filter(names::contains).toList();
    }

    // Every version of a consumer's subscription begins like this:
    //   version:int16  topics:int32  { length:int16  name }
    private static List<String> subscribed(Member member) {
        ByteBuffer in = member.getSubscription().asReadOnlyByteBuffer();
        List<String> topics = new ArrayList<>();
        try {
            var _ = in.getShort();
            for (int count = in.getInt(); count > 0; count--) {
                topics.add(ByteString.copyFrom(in, in.getShort()).toStringUtf8());
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
            return List.of(); // a client has written these bytes
        }
        return List.copyOf(topics);
    }

    private static GroupInfo.Offset offset(PartitionEntry partition, Commit commit) {
        return GroupInfo.Offset.newBuilder()
                .setPartition(partition(partition.getName()))
                .setOffset(History.of(partition).current(commit).getOffset())
                .build();
    }

    private List<GroupInfo.Partition> owned(RosterMember member) {
        return Stream.concat(member.getAssignedList().stream(), member.getRevokingList().stream())
                .flatMap(one ->
                        Stream.ofNullable(byId.get(one.getTopicIdHigh()))
                                .map(first -> PartitionNames.of(first.getName(), one.getIndex())))
                .filter(names::contains)
                .sorted(PartitionNames.ORDER)
                .map(GroupDescriptions::partition)
                .toList();
    }

    // Every version of a consumer's assignment begins like this:
    //   version:int16  topics:int32  { length:int16  name  partitions:int32  { partition:int32 } }
    private List<GroupInfo.Partition> assigned(Member member) {
        ByteBuffer in = member.getAssignment().asReadOnlyByteBuffer();
        Set<String> partitions = new TreeSet<>(PartitionNames.ORDER);
        try {
            var _ = in.getShort();
            for (int topics = in.getInt(); topics > 0; topics--) {
                String topic = ByteString.copyFrom(in, in.getShort()).toStringUtf8();
                for (int count = in.getInt(); count > 0; count--) {
                    int partition = in.getInt();
                    if (names.contains(topic)
                            && names.contains(PartitionNames.of(topic, partition))) {
                        partitions.add(PartitionNames.of(topic, partition));
                    }
                }
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException _) {
            return List
                    .of(); // a client has written these bytes, and the coordinator does not check
            // them
        }
        return partitions.stream().map(GroupDescriptions::partition).toList();
    }

    private static GroupInfo.Partition partition(String name) {
        return GroupInfo.Partition.newBuilder()
                .setTopic(PartitionNames.topic(name))
                .setPartition(PartitionNames.index(name))
                .setLog(name)
                .build();
    }
}
