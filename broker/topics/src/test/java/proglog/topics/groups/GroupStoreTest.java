package proglog.topics.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static proglog.topics.partition.LoneReplica.deadline;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.Bytes;
import proglog.consensus.Share;
import proglog.logs.v1.GroupInfo;
import proglog.topics.InstantRaft;
import proglog.topics.catalogue.CommandKind;
import proglog.topics.catalogue.TestCatalogue;
import proglog.topics.v1.Commit;
import proglog.topics.v1.Generation;
import proglog.topics.v1.Group;
import proglog.topics.v1.GroupDeletion;
import proglog.topics.v1.GroupPage;
import proglog.topics.v1.GroupQuery;
import proglog.topics.v1.GroupReset;
import proglog.topics.v1.LiveGroup;
import proglog.topics.v1.Member;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.Roster;

/// The stored groups, and what Proglog's own commands show of them.
final class GroupStoreTest {

    private static final PartitionEntry FIRST =
            PartitionEntry.newBuilder().setName("orders").setId(7).build();
    private static final PartitionEntry SECOND =
            PartitionEntry.newBuilder().setName("orders:1").setId(8).build();

    private final GroupStore.State state = new GroupStore.State();
    private final List<Boolean> onlyDeleted = new ArrayList<>();
    private final GroupStore store =
            new GroupStore(new InstantRaft(this::apply).consensus(), state, Instant::now);

    private void apply(Bytes command) {
        onlyDeleted.add(GroupStore.onlyDeletes(command));
        if (command.byteAt(0) == CommandKind.ROSTERS) {
            state.applyRoster(CommandKind.content(command));
        } else {
            state.apply(CommandKind.content(command));
        }
    }

    private static Group.Builder group(String name) {
        return Group.newBuilder().setName(name);
    }

    private static Roster.Builder roster(String name, String... members) {
        Roster.Builder roster = Roster.newBuilder().setName(name);
        Stream.of(members).forEach(id -> roster.addMembersBuilder().setId(id));
        return roster;
    }

    private void change(Group.Builder change) {
        store.change(1, change.build()).join();
    }

    private void change(Roster.Builder change) {
        store.change(1, change.build()).join();
    }

    private void commit(String name, long partition, long offset) {
        change(
                group(name)
                        .putCommits(
                                partition,
                                Commit.newBuilder().setOffset(offset).setCommitter(1).build()));
    }

    private void seat(String name, ByteString assignment) {
        change(
                group(name)
                        .setGeneration(
                                Generation.newBuilder()
                                        .setProtocolType("consumer")
                                        .setProtocol("range")
                                        .addMembers(
                                                Member.newBuilder()
                                                        .setId("ann")
                                                        .setHost("/host")
                                                        .setAssignment(assignment))));
    }

    private GroupInfo describe(String name) {
        GroupPage page = store.page(GroupQuery.newBuilder().setName(name).build());
        assertThat(page.getGroupsCount()).isOne();
        return new GroupDescriptions(List.of(FIRST, SECOND)).of(page.getGroups(0));
    }

    private void reset(String name) {
        store.reset(
                GroupReset.newBuilder().setGroup(name).setPartition(FIRST).setOffset(3).build(),
                deadline());
    }

    @Test
    void aPartitionHasThePositionsOfTheGroupsThatHaveCommittedThere() {
        commit("a", 7, 9);
        commit("b", 7, 0);
        commit("c", 7, 4);
        commit("negative", 7, -1);
        commit("left", 7, 1);
        commit("left", 8, 2);
        change(group("left").addForgotten(7));

        assertThat(store.positions(FIRST))
                .isEqualTo(Map.of("group:a", 9L, "group:b", 0L, "group:c", 4L));
        assertThat(store.positions(SECOND)).isEqualTo(Map.of("group:left", 2L));
    }

    @Test
    void countsMemoryByCommitterAndFamilyUntilTheGroupsAreDeleted() {
        commit("job-1", 7, 1);
        long one = store.bytes();
        assertThat(one)
                .isEqualTo(
                        112
                                + "job-1".length()
                                + List.copyOf(store.groups().values())
                                        .getFirst()
                                        .getSerializedSize()
                                + 40);
        commit("job-2", 7, 1);
        commit("audit", 7, 1);

        assertThat(store.bytesOf(1)).isEqualTo(3 * one);
        assertThat(store.bytesOf(1, "job-3")).isEqualTo(2 * one);
        assertThat(TestCatalogue.usage(store.holdings(), 12 * one, new Share(4), new Share(8)))
                .isEqualTo(0.5);
        assertThat(TestCatalogue.usage(store.holdings(), 9 * one, new Share(8), new Share(2)))
                .isEqualTo(1.0);

        List.of("job-1", "job-2", "audit").forEach(name -> change(group(name).setIsDeleted(true)));
        assertThat(List.of(store.bytes(), store.bytesOf(1), store.bytesOf(1, "job-3")))
                .containsOnly(0L);
    }

    @Test
    void aRosterChangesByMembersAndEndsWithAClassicGeneration() {
        change(roster("a", "ann", "bob"));
        change(roster("a", "eve").addRemoved("ann"));
        assertThat(store.roster("a")).contains(roster("a", "bob", "eve").build());
        change(roster("a").setHolder(9));
        assertThat(store.bytesOf(9)).isEqualTo(256 + 3 + 5 + 2 * (160 + 5));

        seat("a", ByteString.EMPTY);
        assertThat(store.roster("a")).isEmpty();
        assertThat(store.bytes()).isEqualTo(store.bytesOf(0));
    }

    @Test
    void aSnapshotReplacesEverything() throws IOException {
        commit("a", 7, 5);
        change(roster("a", "ann"));
        Supplier<List<Object>> all =
                () ->
                        List.of(
                                store.page(GroupQuery.getDefaultInstance()),
                                store.positions(FIRST),
                                store.bytes(),
                                store.bytesOf(1),
                                store.bytesOf(1, "a"));
        List<Object> before = all.get();
        byte[] groups = state.snapshot();
        byte[] rosters = state.rosters().snapshot();
        commit("b", 7, 6);
        change(roster("a", "bob"));

        state.restore(groups);
        state.rosters().restore(rosters);

        assertThat(all.get()).isEqualTo(before);
    }

    @Test
    void aFullDiskTakesOnlyTheChangesThatAddNothing() {
        commit("a", 7, 5);
        seat("a", ByteString.EMPTY);
        change(roster("a", "ann"));
        change(roster("a").addRemoved("ann"));
        change(group("a").addForgotten(7));
        change(group("a").setIsDeleted(true));

        assertThat(onlyDeleted).containsExactly(false, false, false, true, true, true);
        assertThat(List.of(Bytes.utf8(""), CommandKind.command(CommandKind.MARKER, new byte[0])))
                .noneMatch(GroupStore::onlyDeletes);
    }

    @Test
    void resetsOnlyAGroupWithoutMembers() {
        change(roster("empty"));
        change(roster("newer", "ann"));
        seat("classic", ByteString.EMPTY);

        reset("empty");

        assertThatThrownBy(() -> reset("newer")).hasMessageContaining("has members");
        assertThatThrownBy(() -> reset("classic")).hasMessageContaining("has members");
        assertThatThrownBy(() -> reset("missing")).hasMessageContaining("no consumer group");
        assertThat(store.positions(FIRST)).isEqualTo(Map.of("group:empty", 3L));
    }

    @Test
    void leavesADeletionToTheCoordinator() {
        GroupDeletion deletion = GroupDeletion.newBuilder().setGroup("a").build();
        assertThatThrownBy(() -> store.delete(deletion, deadline()))
                .hasMessageContaining("no coordinator");
        List<GroupDeletion> passed = new ArrayList<>();
        store.deletesBy(passed::add);

        store.delete(deletion, deadline());

        assertThat(passed).containsExactly(deletion);
    }

    @Test
    void listsStoredAndLiveGroupsInPages() {
        commit("a", 7, 1);
        seat("b", ByteString.copyFrom(new byte[256 << 10]));
        store.coordinatedBy(
                () -> Map.of("c", LiveGroup.newBuilder().setState("Assigning").build()));

        GroupPage first = store.page(GroupQuery.getDefaultInstance());
        GroupPage second = store.page(GroupQuery.newBuilder().setAfter("b").build());

        assertThat(first.getGroupsList())
                .map(LiveGroup::getState)
                .containsExactly("Empty", "Stable");
        assertThat(second.getGroupsList()).map(LiveGroup::getState).containsExactly("Assigning");
        assertThat(List.of(first, second)).map(GroupPage::getHasMore).containsExactly(true, false);
    }

    @Test
    void describesAClassicGroupInThePartitionsThatAreShown() {
        ByteString assignment =
                ByteString.copyFrom(
                        ByteBuffer.allocate(30)
                                .putShort((short) 0)
                                .putInt(1)
                                .putShort((short) 6)
                                .put("orders".getBytes(UTF_8))
                                .putInt(3)
                                .putInt(1)
                                .putInt(2)
                                .putInt(0)
                                .flip());
        seat("a", assignment);
        seat("malformed", assignment.substring(0, 29));
        commit("a", 7, 0);
        commit("a", 8, -1);
        commit("a", 9, 5);

        GroupInfo info = describe("a");

        assertThat(info.getProtocol()).isEqualTo("range");
        assertThat(info.getMembers(0).getHost()).isEqualTo("host");
        assertThat(info.getMembers(0).getAssignedList())
                .map(GroupInfo.Partition::getLog)
                .containsExactly("orders", "orders:1");
        assertThat(info.getOffsetsList())
                .map(offset -> offset.getPartition().getLog())
                .containsExactly("orders");
        assertThat(describe("malformed").getMembers(0).getAssignedList()).isEmpty();
    }

    @Test
    void aMemberOwnsAPartitionUntilItHasGivenItUp() {
        Roster.Builder roster = roster("a", "ann");
        roster.getMembersBuilder(0).addAssignedBuilder().setTopicIdHigh(7).setIndex(1);
        roster.getMembersBuilder(0).addAssignedBuilder().setTopicIdHigh(99);
        roster.getMembersBuilder(0).addRevokingBuilder().setTopicIdHigh(7);
        change(roster);

        assertThat(describe("a").getMembers(0).getAssignedList())
                .map(GroupInfo.Partition::getLog)
                .containsExactly("orders", "orders:1");
    }
}
