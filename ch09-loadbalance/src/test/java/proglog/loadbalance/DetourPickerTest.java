package proglog.loadbalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import proglog.Deadline;
import proglog.grpc.RemoteLog;
import proglog.grpc.ServerInfo;
import proglog.v1.LogGrpc;

/// The calls that do not go to the server of their role, or do not wait for it. A is the leader.
final class DetourPickerTest {
    private static final String A = "127.0.0.1:1";
    private static final String B = "127.0.0.1:2";
    private static final String C = "127.0.0.1:3";
    private static final Call APPEND = Call.of(LogGrpc.getProduceMethod());
    private static final Call READ = Call.of(LogGrpc.getConsumeMethod());

    private final FakeHelper helper = new FakeHelper();
    private final LoadBalancer balancer = new RoleBalancerProvider().newLoadBalancer(helper);
    private final Detour detour = new Detour();

    @BeforeEach
    void resolve() {
        var servers =
                Stream.of(A, B, C)
                        .map(one -> Roles.group(new ServerInfo(one, one, one.equals(A))))
                        .toList();
        var resolved = LoadBalancer.ResolvedAddresses.newBuilder().setAddresses(servers).build();
        helper.run(() -> assertThat(balancer.acceptResolvedAddresses(resolved).isOk()).isTrue());
    }

    @AfterEach
    void close() {
        helper.run(balancer::shutdown);
        helper.close();
    }

    private void connect(String... addresses) {
        for (String address : addresses) {
            helper.run(() -> helper.at(address).become(ConnectivityState.READY));
        }
    }

    private void fail(String address, Throwable cause) {
        helper.run(() -> helper.at(address).fail(cause));
    }

    private String picked(Call call) {
        return helper.picked(call, 1).getFirst();
    }

    private String afterAFailure(Call call) {
        detour.avoidServerOf(detour);
        return picked(call.with(Detour.OPTION, detour));
    }

    @Test
    void aReaderTriesEachServerAndThenBeginsAgain() {
        connect(A, B);
        assertThat(detour.hasServer()).isFalse();

        assertThat(afterAFailure(READ)).isEqualTo(B);
        assertThat(detour.hasServer()).isTrue();
        assertThat(afterAFailure(READ)).isEqualTo(A);
        assertThat(detour.hasOthers()).as("C is connecting").isTrue();
        assertThat(afterAFailure(READ)).as("it waits for C").isEqualTo("null");

        fail(C, new ConnectException());
        assertThat(afterAFailure(READ)).isEqualTo(B);
        assertThat(detour.hasOthers()).isTrue();
        assertThat(afterAFailure(READ)).isEqualTo(A);
        assertThat(detour.hasOthers()).isFalse();

        detour.clear();
        assertThat(picked(READ.with(Detour.OPTION, detour))).isEqualTo(B);
    }

    @Test
    void aReaderTriesTheOtherFollowerBeforeTheLeader() {
        connect(A, B, C);

        String first = afterAFailure(READ);
        var _ = picked(READ); // so that it is the turn of the same follower again

        assertThat(afterAFailure(READ)).isNotIn(first, A);
    }

    @Test
    void aCallForANamedLogGoesToItsConnectedReplicas() {
        Call named = APPEND.with(PartitionPlaces.PREFERRED, List.of(C, B));
        connect(A);
        assertThat(picked(named)).isEqualTo(A);
        connect(B);
        assertThat(picked(named)).isEqualTo(B);
        connect(C);

        assertThat(Stream.generate(() -> afterAFailure(named)).limit(3)).containsExactly(C, B, C);
    }

    @Test
    void noCallWaitsForALeaderThatRejectsTheHandshake() {
        connect(B);
        fail(A, new IOException(new SSLHandshakeException("bad certificate")));
        fail(A, new IOException("closed"));

        Status status = helper.pick(APPEND).getStatus();
        assertThat(status.getDescription()).startsWith("no TLS with " + A);
        assertThat(TlsRejection.isIn(status.getCause())).isTrue();
        assertThat(picked(READ)).isEqualTo(B);

        fail(A, new ConnectException());
        assertThat(helper.pick(APPEND).getStatus().isOk()).isTrue();
    }

    @Test
    void aFollowersRejectionCountsOnlyWhileNoServerIsConnected() {
        fail(B, new SSLHandshakeException("handshake timed out"));
        assertThat(helper.pick(APPEND).getStatus().isOk()).isTrue();
        fail(B, new SSLHandshakeException("bad certificate"));
        assertThat(helper.pick(APPEND).getStatus().isOk()).isFalse();

        connect(C);

        assertThat(helper.pick(APPEND)).isEqualTo(LoadBalancer.PickResult.withNoResult());
    }

    @Test
    void aConsumersStreamDoesNotMakeItsServerSilent() {
        connect(A);

        assertThat(helper.pick(READ).getStreamTracerFactory()).isInstanceOf(Silence.class);
        assertThat(helper.pick(Call.of(LogGrpc.getConsumeStreamMethod())).getStreamTracerFactory())
                .isNull();
    }

    @Test
    void aDetourCountsTheBytesOfItsCalls() {
        var info = ClientStreamTracer.StreamInfo.newBuilder().build();

        detour.newClientStreamTracer(info, new Metadata()).inboundWireSize(3);
        detour.newClientStreamTracer(info, new Metadata()).inboundWireSize(4);

        assertThat(detour.receivedBytes()).isEqualTo(7);
    }

    @Test
    void onlyTheCallsWithinADetourTakeIt() {
        ScriptedChannel channel = new ScriptedChannel();
        var log = new RemoteLog(ClientInterceptors.intercept(channel, new Detour.Attaching()));

        detour.call(() -> log.stream(0)).close();
        log.stream(0).close();

        assertThat(channel.take().call().options.getOption(Detour.OPTION)).isSameAs(detour);
        assertThat(channel.take().call().options.getOption(Detour.OPTION)).isNull();
    }

    @Test
    void shuttingDownClosesEveryConnection() {
        helper.run(balancer::shutdown);

        assertThat(Stream.of(A, B, C).map(helper::at)).allMatch(FakeSubchannel::isShutdown);
    }

    @Test
    void anAppendWaitsAtLeastASecondForALeaderThatHasJustFailed() {
        connect(A, B);
        Deadline second = Deadline.after(Duration.ofSeconds(1));

        fail(A, new ConnectException());

        assertThat(picked(APPEND).equals("null") || second.hasPassed()).isTrue();
    }
}
