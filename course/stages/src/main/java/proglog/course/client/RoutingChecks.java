package proglog.course.client;

import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedServer.State;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.LogGrpc;

/// Stage followers: the balancer avoids dead servers, and a client reads its own writes.
public abstract class RoutingChecks extends BalancerChecks {

    private static final String READY =
            "Give the picker only subchannels that are READY. Without such a follower, read from"
                    + " the leader.";

    @Test
    void readsAvoidDeadFollowers() {
        report("a", "b", "c");
        requireState(ConnectivityState.READY);

        unplug("c");
        requireRoute("Consume", READY, "b", "b", "b", "b");
        requireRest(() -> report("a", "b", "c"));
        requireRoute("ConsumeStream", READY, "b", "b");
        unplug("b");
        requireRoute("Consume", READY, "a", "a");
        requireState(ConnectivityState.READY);
        unplug("a");
        requireRoute("Consume", "With no server, return withNoResult().", WatchedChannel.WAITS);
        requireState(ConnectivityState.CONNECTING);
        cluster.step("the resolver reports an error");
        requireRest(() -> report(StatusOr.fromStatus(Status.UNAVAILABLE)));
        requireRoute(
                "Consume",
                "Once a server is known, an error changes nothing.",
                WatchedChannel.WAITS);
    }

    private void requireState(ConnectivityState expected) {
        ConnectivityState state = channel.channel.getState(false);
        channel.start("GetServers"); // finds the cause of a panic
        cluster.require(
                state == expected,
                "The channel's state should be %s, but is %s.".formatted(expected, state),
                "Tell gRPC READY if a subchannel is READY, and else CONNECTING. TRANSIENT_FAILURE"
                        + " is for an error of the resolver while no server is known.");
    }

    @Test
    void onlyAnOldPickerPicksAServerThatIsNotReady() {
        report("a", "b", "c");
        int old = pickers.size();
        unplug("c");
        cluster.require(
                picksC(pickers.get(old - 1)),
                "A picker from before the death of `c` has changed.",
                "Give each picker a copy of the subchannels that are ready.");
        cluster.require(
                pickers.stream().skip(old).noneMatch(this::picksC),
                "While gRPC tries to connect to `c` again, a picker chooses `c`.",
                READY);
    }

    @Test
    void readsAvoidAServerThatWasNeverReached() {
        unplug("c");
        report("a", "b", "c");
        requireRoute("Consume", READY, "b", "b");
        cluster.require(
                pickers.stream().noneMatch(this::picksC),
                "A picker has chosen `c` before it was connected.",
                READY);
    }

    private boolean picksC(LoadBalancer.SubchannelPicker picker) {
        return Stream.generate(() -> pick(picker, LogGrpc.getConsumeMethod()))
                .limit(2)
                .anyMatch("c"::equals);
    }

    @Test
    void everyLostConnectionIsReportedAndRequestedAgain() throws IOException {
        report("a", "b", "c");
        for (String server : List.of("c", "a", "c")) {
            int before = refreshes.get();
            unplug(server);
            cluster.require(
                    refreshes.get() > before,
                    "A connection is lost, and the resolver was not told.",
                    "Call helper.refreshNameResolution() when a subchannel becomes IDLE.");
            cluster.restart(server, Optional.empty());
            cluster.listen(server);
            cluster.step("gRPC's backoff ends");
            channel.channel.resetConnectBackoff();
            channel.settle();
            String advice =
                    "A subchannel that loses its connection stays IDLE until you call"
                            + " requestConnection().";
            requireRoute("Consume", advice, "b", "c");
            requireRoute("Produce", advice, "a");
        }
    }

    @Test
    void aClientSeesItsOwnAppend() {
        report("a", "b", "c");
        cluster.server("b").become(State.LAGGING, "falls behind");

        channel.call("Produce");

        for (int i = 0; i < 3; i++) {
            var call = channel.call("GetOffsets");
            cluster.require(
                    call.response instanceof GetOffsetsResponse offsets && offsets.getNext() == 1,
                    "The append at offset 0 has returned, but GetOffsets on %s does not show it."
                            .formatted(call.server()),
                    "That is a stale read. Send GetOffsets to the leader.");
        }
    }

    @Test
    void onlyReadsGoOnWithoutTheLeader() {
        report("a", "b", "c");
        unplug("a");
        requireState(ConnectivityState.READY);
        String advice = "Only the leader can take this call, so it waits for the next leader.";
        requireRoute("Produce", advice, WatchedChannel.WAITS);
        requireRoute("GetOffsets", advice, WatchedChannel.WAITS);
        cluster.require(
                pick(pickers.getLast(), LogGrpc.getProduceMethod()).equals(WatchedChannel.WAITS),
                "The picker chooses the leader, whose subchannel is not ready.",
                READY);
        requireRest(() -> report("", "a", "b", "c"));
        requireRoute("Consume", READY, "b", "c");
    }

    @Test
    void anErrorOfTheResolverFailsCallsOnlyWhileNoServerIsKnown() {
        cluster.step("the resolver reports an error");
        report(StatusOr.fromStatus(Status.UNAVAILABLE));
        requireRoute(
                "Consume",
                "While no server is known, give gRPC a picker that fails calls with the error.",
                "no server (UNAVAILABLE)");
        requireState(ConnectivityState.TRANSIENT_FAILURE);

        report("a", "b", "c");
        cluster.step("the resolver reports an error");
        report(StatusOr.fromStatus(Status.UNAVAILABLE));
        requireRoute("Consume", "The connections may still work. Keep the picker.", "b", "c");
    }
}
