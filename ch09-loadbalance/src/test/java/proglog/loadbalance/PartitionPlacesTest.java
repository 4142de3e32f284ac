package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.grpc.RemoteLog;
import proglog.logs.v1.CopyInfo;
import proglog.logs.v1.LogInfo;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.GetServersResponse;

/// Which servers a client believes to have a partition, and which ones it asks.
final class PartitionPlacesTest {
    private final ScriptedChannel channel = new ScriptedChannel();
    private final PartitionPlaces places =
            new PartitionPlaces(channel, "orders", 255, ledBy("b", 2));

    private static GetServersResponse ledBy(String leader, long epoch) {
        var said = GetServersResponse.newBuilder().setLeaderEpoch(epoch);
        for (String name : List.of("c", "b", "a")) {
            said.addServersBuilder().setRpcAddr(name).setIsLeader(name.equals(leader));
        }
        return said.build();
    }

    @Test
    void putsTheLeaderFirstOrLast() {
        for (int i = 0; i < 20; i++) {
            assertThat(places.addresses(true)).startsWith("b").containsOnly("a", "b", "c");
            assertThat(places.addresses(false)).endsWith("b");
        }
    }

    @Test
    void spreadsReadsOverTheFollowers() {
        assertThat(Stream.generate(() -> places.addresses(false).getFirst()).limit(100))
                .containsOnly("a", "c");
    }

    @Test
    void believesNoServerThatNamesAnEarlierLeaderOrNone() {
        places.learn(ledBy("a", 1));
        places.learn(ledBy("nobody", 3));
        assertThat(places.leaderEpoch()).isEqualTo(2);

        places.learn(ledBy("c", 2));
        assertThat(places.addresses(true)).startsWith("c");
    }

    @Test
    void aListedLeaderIsNoSuccessorOfItself() {
        var log = LogInfo.newBuilder().setLeader("n1");
        log.addCopiesBuilder().setNode("n1").setRole(CopyInfo.Role.ROLE_VOTER);
        var servers = PartitionPlaces.listed(log.build(), Map.of("n1", "b")).orElseThrow();
        PartitionPlaces listed = new PartitionPlaces(channel, "orders", 255, servers);
        assertThat(listed.addresses(true)).containsExactly("b");

        listed.learn(ledBy("b", 2));
        assertThat(listed.leaderEpoch()).isZero();
        listed.learn(ledBy("c", 3));
        assertThat(listed.leaderEpoch()).isEqualTo(3);

        assertThat(PartitionPlaces.listed(log.build(), Map.of())).isEmpty();
        assertThat(PartitionPlaces.listed(log.clearLeader().build(), Map.of("n1", "b"))).isEmpty();
    }

    @Test
    void aReadMayPreferTheLeader() {
        RemoteLog log = new RemoteLog(new PartitionChannel(places, false, false));
        channel.willRespond(GetOffsetsResponse.getDefaultInstance());

        var _ = new Detour(true).call(log::offsets);

        assertThat(channel.take().call().options.getOption(PartitionPlaces.PREFERRED))
                .startsWith("b");
    }

    @Test
    void asksTheReplicasInTurnAndLearnsOfASuccessor() {
        channel.willRespond(Status.UNAVAILABLE, ledBy("c", 3));

        places.refresh(Duration.ZERO);
        places.refresh(Duration.ZERO);
        places.refresh(Duration.ofDays(1));

        assertThat(channel.untaken()).isEqualTo(2);
        var first = channel.take().call();
        assertThat(first.headers.toString()).contains("proglog-log=orders", "proglog-log-of-id=ff");
        assertThat(first.options.getOption(PartitionPlaces.PREFERRED))
                .containsExactly("a", "b", "c");
        assertThat(channel.take().call().options.getOption(PartitionPlaces.PREFERRED))
                .containsExactly("c", "a", "b");
        assertThat(places.leaderEpoch()).isEqualTo(3);
    }

    @Test
    void itsChannelsCallThisLogAndShareWhatTheyHaveSeen() {
        PartitionChannel values = new PartitionChannel(places, false, false);
        channel.willRespond(GetOffsetsResponse.newBuilder().setNext(4).build());

        new PartitionChannel(places, true, false).seen().add(7);

        assertThat(values.seen().next()).isEqualTo(7);
        assertThat(new RemoteLog(values).offsets().next()).isEqualTo(4);
        assertThat(channel.take().call().headers.toString())
                .contains("proglog-log=orders", "proglog-log-of-id=ff", "proglog-envelopes=false");
    }
}
