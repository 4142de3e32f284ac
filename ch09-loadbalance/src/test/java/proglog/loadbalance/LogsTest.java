package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.InsecureChannelCredentials;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import proglog.OffsetRange;
import proglog.OutcomeUnknownException;
import proglog.logs.v1.ConfigureLogRequest;
import proglog.logs.v1.CreateLogRequest;
import proglog.logs.v1.DeleteGroupRequest;
import proglog.logs.v1.DeleteLogRequest;
import proglog.logs.v1.DeleteLogResponse;
import proglog.logs.v1.DeletePositionRequest;
import proglog.logs.v1.DeletePositionResponse;
import proglog.logs.v1.DescribeLogRequest;
import proglog.logs.v1.GroupInfo;
import proglog.logs.v1.ListGroupsRequest;
import proglog.logs.v1.ListGroupsResponse;
import proglog.logs.v1.ListLogsResponse;
import proglog.logs.v1.LogInfo;
import proglog.logs.v1.MoveLogRequest;
import proglog.logs.v1.ResetGroupRequest;
import proglog.logs.v1.ResetGroupResponse;
import proglog.logs.v1.Retention;
import proglog.logs.v1.TrimLogRequest;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.GetServersResponse;

/// The requests with which a client manages partitions. The test is the server.
final class LogsTest {
    private static final LogInfo ORDERS = LogInfo.newBuilder().setName("orders").setId(9).build();
    private static final GetServersResponse SERVERS = GetServersResponse.getDefaultInstance();
    private static final Retention KEPT = Retention.newBuilder().setBytes(5).build();
    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

    private final ScriptedChannel channel = new ScriptedChannel();
    private final ScriptedServer server = ScriptedServer.start(); // for the records
    private final List<Proglog> clients = new ArrayList<>();
    private final Logs logs =
            new Logs(
                    channel,
                    new LogCalls(new Attempts(Duration.ofHours(1)), new SplittableRandom(1)),
                    _ -> connect());

    private Proglog connect() {
        server.say(1, server.leads());
        clients.add(
                Proglog.connect(
                        "proglog:///" + server.address(), InsecureChannelCredentials.create()));
        return clients.getLast();
    }

    @AfterEach
    void close() {
        logs.close();
        server.close();
    }

    private Logs responding(Object... responses) {
        while (channel.untaken() > 0) {
            var _ = channel.take();
        }
        channel.willRespond(responses);
        return logs;
    }

    private <Q> Q request(Class<Q> type) {
        return type.cast(channel.take().message());
    }

    @Test
    void createsALogAndHasOneHandleForIt() {
        NamedLog created = responding(ORDERS, SERVERS).create("orders", KEPT, 3, COMPACT);

        CreateLogRequest request = request(CreateLogRequest.class);
        assertThat(request.getPartitions()).isEqualTo(3);
        assertThat(request.getSettingsMap()).isEqualTo(COMPACT);
        assertThat(created.name()).isEqualTo("orders");
        assertThat(created.id()).isEqualTo(9);
        assertThat(responding(ORDERS, SERVERS).createIfAbsent("orders")).isSameAs(created);
        assertThat(responding(Status.ALREADY_EXISTS, ORDERS, SERVERS).createIfAbsent("orders"))
                .isSameAs(created);
    }

    @Test
    void saysWhyACreationHasFailed() {
        assertThatThrownBy(() -> logs.create("orders", KEPT, 0)).hasMessageContaining("1 or more");
        assertThatThrownBy(() -> responding(Status.RESOURCE_EXHAUSTED).createIfAbsent("orders"))
                .hasMessage("RESOURCE_EXHAUSTED");
        var none = ListLogsResponse.getDefaultInstance();
        assertThatThrownBy(() ->
                        responding(Status.UNAVAILABLE, Status.PERMISSION_DENIED, none, none)
                                .create("orders"))
                .hasMessageContaining("is not confirmed");
    }

    @Test
    void configuresALog() {
        assertThat(responding(ORDERS).configure("orders", KEPT)).isEqualTo(ORDERS);
        assertThat(request(ConfigureLogRequest.class).getRetention()).isEqualTo(KEPT);
        assertThat(responding(ORDERS).configure("orders", COMPACT)).isEqualTo(ORDERS);
    }

    @Test
    void deletesTheLogOfOneIdAndClosesItsHandleWithTheOthers() {
        NamedLog deleted = responding(ORDERS, SERVERS).open("orders");

        responding(ORDERS, DeleteLogResponse.getDefaultInstance()).delete("orders");

        assertThat(request(DescribeLogRequest.class).getRefusesStale()).isTrue();
        assertThat(channel.take().call().headers.toString()).contains("proglog-log-of-id=9");
        assertThat(responding(ORDERS, SERVERS).open("orders")).isNotSameAs(deleted);
        logs.close();
        assertThat(clients).hasSize(4).allMatch(client -> client.channel().isShutdown());
        assertThat(deleted.values().channel().isShutdown()).isTrue();
    }

    @Test
    void doesNotClaimADeletionThatIsInDoubt() {
        responding(ORDERS, Status.UNAVAILABLE, Status.PERMISSION_DENIED);

        assertThatThrownBy(() -> logs.delete("orders")).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void deletesTheLogOfTheGroupsOnlyOnPurpose() {
        assertThatThrownBy(() -> logs.delete("kafka:groups")).hasMessageContaining("is internal");

        responding(ORDERS, DeleteLogResponse.getDefaultInstance()).discardGroupOffsets();

        var _ = channel.take();
        assertThat(request(DeleteLogRequest.class).getDiscardsGroupOffsets()).isTrue();
    }

    @Test
    void movesRecoversAndTrims() {
        assertThat(responding(ORDERS).move("orders", "a", Optional.of("b"))).isEqualTo(ORDERS);
        assertThat(request(MoveLogRequest.class).getTo()).isEqualTo("b");
        assertThat(responding(ORDERS).recover("orders")).isEqualTo(ORDERS);

        var left = GetOffsetsResponse.newBuilder().setFirst(3).setNext(5).build();
        assertThat(responding(ORDERS, left).trim("orders", 3)).isEqualTo(new OffsetRange(3, 5));
        var _ = channel.take();
        assertThat(request(TrimLogRequest.class).getOffset()).isEqualTo(3);
    }

    @Test
    void changesThePositionsOfOneLog() {
        responding(DeletePositionResponse.getDefaultInstance())
                .deletePosition(Optional.of("orders"), "billing");
        var deletion = channel.take();
        assertThat(deletion.call().headers.toString()).contains("proglog-log=orders");
        assertThat(deletion.message())
                .isEqualTo(DeletePositionRequest.newBuilder().setName("billing").build());

        responding(ResetGroupResponse.getDefaultInstance()).resetGroup("orders", "billing", 4);
        assertThat(request(ResetGroupRequest.class).getOffset()).isEqualTo(4);
    }

    @Test
    void aGroupThatOnlyARetryDoesNotFindIsDeleted() {
        responding(Status.UNAVAILABLE, Status.NOT_FOUND).deleteGroup("billing");
        assertThat(request(DeleteGroupRequest.class).getGroup()).isEqualTo("billing");

        assertThatThrownBy(() -> responding(Status.NOT_FOUND).deleteGroup("billing"))
                .hasMessage("NOT_FOUND");
        assertThatThrownBy(() ->
                        responding(Status.UNAVAILABLE, Status.NOT_FOUND)
                                .deleteGroupOffsets("billing", List.of("orders")))
                .hasMessage("NOT_FOUND");
        assertThatThrownBy(() -> logs.deleteGroupOffsets("billing", List.of()))
                .hasMessageStartingWith("name the logs");
    }

    @Test
    void listsTheGroupsOfAllPages() {
        GroupInfo a = GroupInfo.newBuilder().setName("a").build();
        GroupInfo b = GroupInfo.newBuilder().setName("b").build();
        var first = ListGroupsResponse.newBuilder().addGroups(a).setHasMore(true).build();
        var last = ListGroupsResponse.newBuilder().addGroups(b).build();

        assertThat(responding(first, last).groups()).containsExactly(a, b);
        var _ = channel.take();
        assertThat(request(ListGroupsRequest.class).getAfter()).isEqualTo("a");
        assertThat(responding(last).describeGroup("b")).isEqualTo(b);
        assertThatThrownBy(() -> responding(last).describeGroup("a"))
                .hasMessage("there is no consumer group 'a'");
    }

    @Test
    void knowsWhetherALogExists() {
        assertThat(responding(SERVERS).exists("orders")).isTrue();
        assertThat(responding(Status.NOT_FOUND).exists("orders")).isFalse();
    }

    @Test
    void findsThePartitionsOfATopicUpToTheFirstGap() {
        responding(ORDERS, SERVERS, partitions(1, 3), SERVERS);
        KnownPartitions known = KnownPartitions.find("orders", logs);

        responding(partitions(1, 3));
        assertThat(known.refresh()).map(NamedLog::name).containsExactly("orders", "orders:1");

        responding(partitions(1, 2, 3), SERVERS, SERVERS);
        assertThat(known.refresh()).map(NamedLog::id).containsExactly(9L, 1L, 2L, 3L);
        assertThat(known.recent()).hasSize(4);
        assertThatThrownBy(() -> KnownPartitions.find("orders:1", logs))
                .hasMessageContaining("is not the name of a topic");
    }

    private static ListLogsResponse partitions(int... numbers) {
        var list = ListLogsResponse.newBuilder().addLogs(ORDERS);
        for (int number : numbers) {
            list.addLogsBuilder().setName("orders:" + number).setId(number);
        }
        return list.build();
    }
}
