package proglog.course.client;

import io.grpc.ConnectivityState;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import proglog.course.client.ScriptedServer.State;
import proglog.v1.GetOffsetsResponse;

/// Stage followers: the balancer avoids dead servers, and a client reads its own writes.
public abstract class RoutingChecks extends BalancerChecks {

    private static final String READY =
            "Give the picker only subchannels that are READY. Without such a follower, read from"
                    + " the leader.";

    @Test
    void readsAvoidDeadFollowers() {
        report("a", "b", "c");
        requireState(true);

        unplug("c");
        requireRoute("Consume", READY, "b", "b", "b", "b");
        unplug("b");
        requireRoute("Consume", READY, "a", "a");
        requireState(true);
        unplug("a");
        requireRoute("Consume", "With no server, return withNoResult().", WatchedChannel.WAITS);
        requireState(false);
    }

    private void requireState(boolean isReady) {
        ConnectivityState state = channel.channel.getState(false);
        channel.start("GetServers"); // finds the cause of a panic
        cluster.require(
                (state == ConnectivityState.READY) == isReady,
                "The channel's state is %s.".formatted(state),
                "Tell gRPC READY if a subchannel is READY, and else CONNECTING.");
    }

    @Test
    void aFollowerThatReturnsGetsReadsAgain() throws IOException {
        report("a", "b", "c");

        unplug("c");
        cluster.restart("c", Optional.empty());
        cluster.listen("c");
        cluster.step("gRPC's backoff ends");
        channel.channel.resetConnectBackoff();
        channel.settle();

        requireRoute(
                "Consume",
                "A subchannel that loses its connection stays IDLE until you call"
                        + " requestConnection().",
                "b",
                "c");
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
    void aDeadLeaderMakesTheResolverAskAgain() {
        report("a", "b", "c");
        int before = refreshes.get();

        unplug("a");

        cluster.require(
                refreshes.get() > before,
                "The leader's connection is lost, and the resolver was not told.",
                "Call helper.refreshNameResolution() when a subchannel becomes IDLE.");
        String advice = "Only the leader can take this call, so it waits for the next leader.";
        requireRoute("Produce", advice, WatchedChannel.WAITS);
        requireRoute("GetOffsets", advice, WatchedChannel.WAITS);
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

        report("a", "b", "c");
        cluster.step("the resolver reports an error");
        report(StatusOr.fromStatus(Status.UNAVAILABLE));
        requireRoute("Consume", "The connections may still work. Keep the picker.", "b", "c");
    }
}
