package proglog.course.client;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Stage 9e: appends go to the leader, and reads to the followers in turn.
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
        Set<String> servers = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            report("a", "b", "c");
            servers.add(channel.call("Consume").server());
            channel.call("Produce");
        }
        cluster.require(
                servers.equals(Set.of("b", "c")),
                "With an append and a new picker between them, 40 reads go to %s."
                        .formatted(servers),
                TURN + " Count only reads.");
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
