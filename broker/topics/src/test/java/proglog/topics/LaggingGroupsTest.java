package proglog.topics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.LogInfo;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.groups.GroupDescriptions;
import proglog.topics.groups.GroupStore;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupPage;
import proglog.topics.v1.GroupQuery;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Roster;
import proglog.topics.v1.RosterMember;

final class LaggingGroupsTest {

    private static final PartitionEntry FIRST =
            PartitionEntry.newBuilder().setName("orders").setId(7).build();
    private static final PartitionEntry SECOND =
            PartitionEntry.newBuilder().setName("orders:1").setId(8).build();

    private final GroupStore.State state = new GroupStore.State();
    private final GroupStore store =
            new GroupStore(new InstantRaft(this::apply).consensus(), state, Instant::now);

    private void apply(Bytes command) {
        if (command.byteAt(0) == CommandKind.ROSTERS) {
            state.applyRoster(CommandKind.content(command));
        } else {
            state.apply(CommandKind.content(command));
        }
    }

    private static Group.Builder group(String name) {
        return Group.newBuilder().setName(name);
    }

    private static Roster.Builder roster(String name, String member) {
        return Roster.newBuilder()
                .setName(name)
                .addMembers(RosterMember.newBuilder().setId(member));
    }

    private void change(Group.Builder change) {
        store.change(1, change.build()).join();
    }

    private void change(Roster.Builder change) {
        store.change(1, change.build()).join();
    }

    private void commit(String name, long partition, long offset) {
        Commit commit = Commit.newBuilder().setOffset(offset).setCommitter(1).build();
        change(group(name).putCommits(partition, commit));
    }

    // Each group with its position and its lag. Both partitions have the offsets [2, 10).
    private List<String> lagging(String partition, int most) {
        var groups =
                new LaggingGroups(
                        Map.of("orders", FIRST, "orders:1", SECOND),
                        one ->
                                LogInfo.newBuilder()
                                        .setName(one.getName())
                                        .setLeader("a")
                                        .setFirst(2)
                                        .setNext(10)
                                        .build(),
                        most);
        store.described().forEach(groups::add);
        return groups.in(partition).stream()
                .map(one ->
                        "%s %s %s"
                                .formatted(
                                        one.group(), one.position(), one.row().lag().orElseThrow()))
                .toList();
    }

    @Test
    void aPartitionWithoutACommitLagsByAllItsRecords() {
        commit("a", 7, 9);
        commit("b", 7, 3);
        commit("b", 8, 10);
        commit("c", 7, 4);

        assertThat(lagging("orders", 2)).containsExactly("b 3 7", "c 4 6");
        assertThat(lagging("orders:1", 3)).containsExactly("a -1 8", "c -1 8", "b 10 0");
    }

    @Test
    void abandonedGroupsDoNotHideOneThatWasUsedLately() {
        commit("abandoned", 7, 3);
        Commit recent =
                Commit.newBuilder().setOffset(9).setMillis(System.currentTimeMillis()).build();
        change(group("crashed").putCommits(7, recent));

        assertThat(lagging("orders", 1)).containsExactly("crashed 9 1");
    }

    @Test
    void aSubscriptionCountsWithoutAnAssignmentOrACommit() {
        ByteBuffer subscription = ByteBuffer.allocate(22).putShort((short) 0).putInt(2);
        for (String topic : List.of("orders", "hidden")) {
            subscription.putShort((short) 6).put(topic.getBytes(UTF_8));
        }
        ByteString whole = ByteString.copyFrom(subscription.flip());
        Map.of("classic", whole, "malformed", whole.substring(0, 21))
                .forEach((name, bytes) -> {
                    Group.Builder classic = group(name);
                    classic.getGenerationBuilder()
                            .setProtocolType("consumer")
                            .addMembersBuilder()
                            .setSubscription(bytes);
                    change(classic);
                });
        Roster.Builder named = roster("named", "ann");
        named.getMembersBuilder(0).addTopics("orders");
        change(named);
        Roster.Builder pattern = roster("pattern", "ann");
        pattern.getMembersBuilder(0).addMatched("orders");
        change(pattern);

        GroupPage page = store.page(GroupQuery.newBuilder().setName("classic").build());
        assertThat(page.getGroupsCount()).isOne();
        GroupInfo described = new GroupDescriptions(List.of(FIRST, SECOND)).of(page.getGroups(0));
        assertThat(described.getSubscribedList()).containsExactly("orders");
        assertThat(lagging("orders:1", 9))
                .containsExactly("classic -1 8", "named -1 8", "pattern -1 8");
    }
}
