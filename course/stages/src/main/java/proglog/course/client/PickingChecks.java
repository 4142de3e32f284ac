package proglog.course.client;

import io.grpc.LoadBalancer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.v1.LogGrpc;

/// Stage picker: appends go to the leader, and reads to the followers in turn.
public abstract class PickingChecks extends BalancerChecks {

    private static final String LEADER =
            "Pick the subchannel of the server that has IS_LEADER in the last result. Tell the"
                    + " methods apart by their names.";
    private static final String TURN =
            "Pick the followers in turn, with one counter for all pickers of the balancer.";

    @Test
    void appendsGoToTheLeader() {
        cluster.elect("b");
        var early = channel.start("Produce");
        report("b", "a", "c");

        requireSent(
                early,
                "b",
                "Start each subchannel and request its connection. Give gRPC a new picker after"
                        + " each result, and after each change of a subchannel's state.");
        requireRoute("Produce", LEADER, "b", "b", "b");
        requireRoute("ProduceStream", LEADER, "b", "b", "b");
    }

    @Test
    void readsGoToTheFollowersInTurn() {
        report("a", "b", "c");

        requireRoute("Consume", TURN, "b", "b", "b", "c", "c", "c");
        requireRoute("ConsumeStream", TURN, "b", "c");
        requireRoute("GetServers", "All other calls go to the followers, too.", "b", "c");
        String last = "";
        for (int i = 0; i < 40; i++) {
            String next = pick(pickers.getLast(), LogGrpc.getConsumeMethod());
            cluster.require(
                    !next.equals(last),
                    "Two reads in a row go to %s.".formatted(next),
                    TURN + " Count only reads.");
            last = next;
            pick(pickers.getLast(), LogGrpc.getProduceMethod());
        }
        requireRest(() -> report("a", "b", "c"));
        Set<String> asked = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            report("a", "b", "c");
            asked.add(channel.call("Consume").server());
            channel.call("Produce");
        }
        cluster.require(
                asked.equals(Set.of("b", "c")),
                "With an append and a new picker between them, 40 reads go to %s.".formatted(asked),
                TURN + " Count only reads.");
    }

    @Test
    void readsGoOnWhenTheirCountOverflows() {
        report("a", "b", "c");
        LoadBalancer.SubchannelPicker picker = pickers.getLast();
        Counters.windForward(picker, () -> pick(picker, LogGrpc.getConsumeMethod()));
        cluster.step("the picker has counted %s reads".formatted(Integer.MAX_VALUE - 1));
        String advice = "An int overflows, and % keeps the sign. Use Math.floorMod.";
        List<String> found =
                Stream.generate(() -> pick(picker, LogGrpc.getConsumeMethod())).limit(6).toList();
        cluster.require(
                Set.copyOf(found).equals(Set.of("b", "c")),
                "The next reads go to %s.".formatted(found),
                advice);
    }

    @Test
    void aPickerKeepsItsOwnCopy() {
        report("a", "b", "c");
        LoadBalancer.SubchannelPicker old = pickers.getLast();
        cluster.step("a thread begins to pick with the current picker, and loses its processor");
        report("b", "a");
        List<String> found =
                Stream.of(
                                LogGrpc.getProduceMethod(),
                                LogGrpc.getConsumeMethod(),
                                LogGrpc.getConsumeMethod())
                        .map(method -> pick(old, method))
                        .sorted()
                        .toList();
        cluster.require(
                found.equals(List.of("a", "b", "c")),
                "The old picker sends an append and two reads to %s: it shares state that the balancer changes."
                        .formatted(found),
                "Pickers run outside the synchronization context, also in the middle of a change."
                        + " Give each one a copy of the leader and the followers.");
    }

    @Test
    void anAppendWaitsForTheNextLeader() {
        String advice =
                "Forget the leader if a result has none. An append then gets withNoResult(), and"
                        + " reads go on.";
        report("a", "b", "c");
        report("", "a", "b", "c");

        var append = channel.start("Produce");
        requireSent(append, WatchedChannel.WAITS, advice);
        requireRoute("ProduceStream", advice, WatchedChannel.WAITS);
        requireRest(() -> report("", "a", "b", "c"));
        requireRoute("Consume", advice, "a", "b", "c");
        cluster.elect("c");
        report("c", "a", "b");
        requireSent(append, "c", LEADER);
        requireRoute("Consume", TURN, "a", "b");
    }

    @Test
    void keepsOneSubchannelForEachServer() {
        report("a", "b", "c");
        report("b", "a", "c");
        requireSubchannels(
                3,
                0,
                "Find a subchannel by getAddresses(). The group's equals compares IS_LEADER, too.");

        report("b", "a");
        requireSubchannels(3, 1, "Shut down the subchannel of a server that has left.");
        requireRoute("Consume", "Pick no server that has left.", "a", "a");
        report("b", "a", "c");
        requireRoute("Consume", "A server that returns needs a new subchannel.", "a", "c");
        channel.channel.shutdownNow();
        channel.settle();
        requireSubchannels(4, 4, "Shut down all subchannels in shutdown.");
    }

    private void requireSubchannels(int made, int ended, String advice) {
        cluster.require(
                created.size() == made && shutDown.size() == ended,
                "The balancer should have created %s subchannels and shut down %s, not %s and %s."
                        .formatted(made, ended, created.size(), shutDown.size()),
                advice);
    }
}
