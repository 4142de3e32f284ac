package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.Background;
import proglog.cli.FakeNode;
import proglog.cli.Rows;
import proglog.cli.TestCli;
import proglog.cluster.v1.ClusterGrpc;
import proglog.cluster.v1.ListPositionsRequest;
import proglog.cluster.v1.ListPositionsResponse;
import proglog.loadbalance.Proglog;
import proglog.logs.v1.GroupInfo;

/// `groups`, with the tables and the resets that it uses.
final class GroupsCommandTest {

    private final FakeNode node;

    GroupsCommandTest(@TempDir Path folder) throws IOException {
        node =
                new FakeNode(folder, new WithoutPositions())
                        .add("t", "a", "b", "c")
                        .add("t:1", "x")
                        .add("u", "y");
        GroupInfo.Builder busy = GroupInfo.newBuilder().setName("busy").setState("Stable");
        busy.addMembersBuilder()
                .setId("m1")
                .setClientId("app")
                .setHost("/h")
                .addAssigned(partition("t", 1))
                .addAssigned(partition("t", 0));
        busy.addOffsetsBuilder().setPartition(partition("t", 0)).setOffset(1);
        GroupInfo.Builder idle = GroupInfo.newBuilder().setName("idle").setState("Empty");
        idle.addOffsetsBuilder().setPartition(partition("u", 0)).setOffset(0);
        idle.addOffsetsBuilder().setPartition(partition("t", 0)).setOffset(2);
        idle.addOffsetsBuilder().setPartition(partition("deleted", 0)).setOffset(2);
        node.groups.addAll(List.of(busy.build(), idle.build()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static GroupInfo.Partition.Builder partition(String topic, int number) {
        return GroupInfo.Partition.newBuilder()
                .setTopic(topic)
                .setPartition(number)
                .setLog(number == 0 ? topic : topic + ":" + number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"groups", "group list"})
    void listsEachGroupWithItsLag(String command) {
        assertThat(node.rows(0, command))
                .containsExactly(
                        "group|state|members|lag|topics",
                        "busy|Stable|1|3|t",
                        "idle|Empty|0|3|t,u");
    }

    @Test
    void listsOnlyTheGroupsAndTheLagOfATopic() {
        assertThat(node.rows(0, "groups --topic u"))
                .containsExactly("group|state|members|lag|topics", "idle|Empty|0|1|u");
    }

    @Test
    void aGroupThatOnlySubscribesLagsByAllRecords() {
        node.groups.add(
                GroupInfo.newBuilder()
                        .setName("new")
                        .setState("Stable")
                        .addSubscribed("t")
                        .build());

        assertThat(node.rows(0, "groups --log t:1"))
                .contains("idle|Empty|0|1|t", "new|Stable|0|1|t");
        assertThat(node.rows(0, "groups new")).contains("new|Stable|0|4|t");
    }

    @Test
    void describesPartitionsAndMembers() {
        assertThat(node.rows(0, "group describe busy"))
                .containsExactly(
                        "group|state|members|lag|topics",
                        "busy|Stable|1|3|t",
                        "",
                        "topic|partition|position|next|lag|member",
                        "t|0|1|3|2|m1",
                        "t|1|-|1|1|m1",
                        "",
                        "member|client|instance|host|partitions",
                        "m1|app|-|/h|2");
    }

    @Test
    void doesNotGuessTheLagOfAPartitionWithoutALeader() {
        node.change("u", log -> log.setLeader(""));

        assertThat(node.rows(0, "groups idle"))
                .contains("idle|Empty|0|?|t,u")
                .endsWith("t|0|2|3|1|-", "t|1|-|1|1|-", "u|0|0|?|?|-");
    }

    @Test
    void aGroupMayBeCalledList() {
        node.groups.addFirst(GroupInfo.newBuilder().setName("list").setState("Empty").build());

        assertThat(node.rows(0, "groups list"))
                .containsExactly("group|state|members|lag|topics", "list|Empty|0|-|-");
    }

    @ParameterizedTest
    @CsvSource({"first, 0, 0", "end, 3, 1", "1, 1, 1", "2025-01-01T02:00:00Z, 2, 0"})
    void resetsEveryPartition(String place, long first, long second) {
        assertThat(node.rows(0, "groups idle --topic t --reset " + place))
                .containsExactly(
                        "log|previous|position|lag",
                        "t|2|%s|%s".formatted(first, 3 - first),
                        "t:1|-|%s|%s".formatted(second, 1 - second));
        assertThat(node.changes)
                .containsExactly("reset idle t " + first, "reset idle t:1 " + second);
    }

    @ParameterizedTest
    @CsvSource({"t, 4, as scripted", "t:1, 3, only 1 of the partitions are done"})
    void aResetThatFailsSaysWhetherItHasBegun(String log, int exitCode, String reason) {
        node.failures.put("ResetGroup " + log, Status.PERMISSION_DENIED);

        assertThat(node.rows(exitCode, "groups idle --topic t --reset first").getFirst())
                .startsWith("proglog: " + reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    idle --delete                 | the group 'idle' with its offsets      | idle []
                    delete idle                   | the group 'idle' with its offsets      | idle []
                    busy --delete-offsets --log u | the offsets of the group 'busy' in 'u' | busy [u]
                    offset-delete idle --topic t  | the offsets of the group 'idle' in 't' | idle [t, t:1]
                    """)
    void deletesAGroupOrItsOffsets(String words, String what, String request) {
        assertThat(node.rows(0, "groups --yes " + words)).containsExactly("deleted " + what);
        assertThat(node.changes).containsExactly("delete " + request);
    }

    @ParameterizedTest
    @CsvSource({
        "idel, 2, did you mean 'idle'?",
        "idle --delete, 1, add --yes",
        "busy --delete --yes, 1, has members",
        "--delete --yes, 2, --delete needs the name of a group",
        "idle --delete --reset first, 2, and no --reset",
        "idle --delete-offsets --yes, 2, say which offsets",
        "offset-delete idle --yes, 2, say which offsets",
        "idle --reset first, 2, --reset needs the name of a group",
        "busy --topic t --reset first, 1, has members",
        "idle --topic t --reset 2, 5, 'in ''t:1'', so no position was changed'",
        "idle --topic t --reset 2200-01-01, 2, is in the future"
    })
    void aMistakeChangesNothing(String words, int exitCode, String reason) {
        assertThat(node.rows(exitCode, "groups " + words).getFirst()).contains(reason);
        assertThat(node.changes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "GetPosition, consume --topic t --name billing",
        "GetOffsets, consume --topic t --since 1h",
        "ListPositions, positions --topic t",
        "ResetGroup, groups idle --topic t --reset first",
        "TrimLog, topic trim t --offset end --yes"
    })
    void aSlowPartitionDoesNotDelayTheCallForTheNext(String method, String command)
            throws InterruptedException {
        node.add("t:2", "z").failures.put(method + " t:1", Status.UNAVAILABLE);

        try (var running = Background.start(() -> node.run(command).exitCode())) {
            Background.until(() -> node.calls.contains(method + " t:2"));
            node.failures.clear();

            assertThat(running.result()).isZero();
        }
    }

    @Test
    void aConsumerIsResetByItsPosition() {
        node.rows(0, "positions billing --log t:1 --reset next");
        assertThat(node.positions("t:1")).containsExactly(entry("billing", 1L));
        assertThat(node.changes).isEmpty();

        node.failures.put("SavePosition t:1", Status.INTERNAL);
        assertThat(node.rows(3, "positions billing --log t:1 --reset first").getLast())
                .contains("the reset was not acknowledged");
    }

    @Test
    void positionsFailsIfItLeavesTheGroupsOut() {
        node.add("kafka:groups");
        assertThat(node.rows(0, "positions")).contains("busy|t|1|2");

        node.failures.put("ListGroups ", Status.FAILED_PRECONDITION);
        TestCli.Result result = node.run("positions");

        assertThat(result.exitCode()).isOne();
        assertThat(result.printed()).contains("consumer groups are left out");
    }

    @Test
    void thePositionsOfGroupsAreListedByGroup() {
        List<String> omissions = new ArrayList<>();
        try (Proglog cluster = node.connect()) {
            assertThat(GroupPositions.of(cluster, omissions::add)).isEmpty();
            node.add("kafka:groups").change("u", log -> log.setLeader(""));

            assertThat(Rows.of(GroupPositions.of(cluster, omissions::add).orElseThrow()::print))
                    .containsExactly(
                            "group|log|position|lag",
                            "busy|t|1|2",
                            "busy|t:1|-|1",
                            "idle|t|2|1",
                            "idle|t:1|-|1",
                            "idle|u|0|?");

            node.failures.put("ListGroups ", Status.FAILED_PRECONDITION);
            assertThat(GroupPositions.of(cluster, omissions::add)).isEmpty();
            assertThat(omissions)
                    .singleElement()
                    .asString()
                    .startsWith("consumer groups are left out");
        }
    }

    /// The default log, in which no consumer has saved a position.
    private static final class WithoutPositions extends ClusterGrpc.ClusterImplBase {
        @Override
        public void listPositions(
                ListPositionsRequest request, StreamObserver<ListPositionsResponse> call) {
            call.onNext(ListPositionsResponse.getDefaultInstance());
            call.onCompleted();
        }
    }
}
