package proglog.course.discovery;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.Story;

/// Stage 7b: one bad link is no death, and a node's traffic does not grow with the cluster.
public abstract class ProbeChecks extends SimulatedChecks {

    private static final String ASK_OTHERS =
            "The other nodes reach both ends of that link. Before a node gives up on a member, does"
                    + " it ask them to probe it, and does the ack find its way back in time?";
    private static final int SMALL = 5;
    private static final int LARGE = 20;
    private static final int HUGE = 260; // more than a byte counts

    @Test
    void aSlowLinkIsNoDeath() {
        withFiveMembers(run -> {
            run.slow("b", "c");
            run.trustTheLiving(Scenario.PATIENCE, ASK_OTHERS);
        });
    }

    @Test
    void aCutLinkIsNoDeath() {
        withFiveMembers(run -> {
            run.cut(List.of("b"), List.of("c"));
            run.trustTheLiving(Scenario.PATIENCE, ASK_OTHERS);
        });
    }

    @Test
    void aLinkThatIsCutInOneDirectionIsNoDeath() {
        withFiveMembers(run -> {
            run.network.tell("packets from d to a are lost from now on; those from a to d arrive");
            run.network.delay("d", "a", SimulatedNetwork.CUT);
            run.trustTheLiving(Scenario.PATIENCE, ASK_OTHERS);
        });
    }

    @Test
    void aNodeSendsNoMoreInALargeCluster() {
        long pair = packetsOfANode(2);
        long small = packetsOfANode(SMALL);
        long large = packetsOfANode(LARGE);
        if (large > 2 * small || large > Scenario.PATIENCE) {
            throw new Story(
                    "A node sends too many packets while nothing happens.",
                    List.of(traffic(SMALL, small), traffic(LARGE, large)),
                    "The larger cluster may cost a node twice as much, and one packet a tick, at"
                            + " most. Probe one member in each period, not all of them.");
        }
        if (small > 4 * pair) {
            throw new Story(
                    "A node sends too many packets as soon as there are helpers.",
                    List.of(traffic(2, pair), traffic(SMALL, small)),
                    "Five members may cost a node four times as much as two, at most. Ask helpers"
                            + " only if the ack has not come in time.");
        }
    }

    @Test
    void newsOfADeathReachesALargeCluster() {
        Scenario run = new Scenario(protocol(), 1);
        run.form(LARGE);
        run.limitTraffic(Budget.BUSY);
        run.kill("k");
        run.keepTheLiving(
                Scenario.PATIENCE, "An ack counts for the probe of that member, and for no other.");
        run.requireSettled(
                "Does a helper wait for the ack of k before it responds? Only a few nodes probe k"
                        + " themselves: do the others hear of its death, and does that news win"
                        + " against older news that it is alive?");
    }

    @Test
    void theAckOfAnotherMemberEndsNoProbe() {
        String advice =
                "An ack of a or b came while c was probed. An ack counts only for the probe of the"
                        + " member that has sent it.";
        inEachRun(run -> {
            run.form(2);
            run.run(60);
            int beforeC = run.network.now();
            run.start("c", "tag of c", "a");
            run.run(Scenario.PATIENCE);
            run.kill("c");
            run.network.tell(
                    "again and again, a and b get copies of their packets from before c started");
            for (int i = 0; i < Scenario.PATIENCE && run.isListed("c"); i += 4) {
                run.network.repeatPacketsUntil(beforeC);
                run.keepTheLiving(4, advice);
            }
            run.requireSettled(advice);
        });
    }

    @Test
    void oldNewsBringsNoMemberBack() {
        inOneRun(
                1,
                run -> {
                    run.form(SMALL);
                    run.run(Scenario.PATIENCE);
                    run.kill("c");
                    run.run(2 * Scenario.PATIENCE);
                    run.ignoreOldPackets("Keep the dead in the view, and let DEAD override ALIVE.");
                });
    }

    @Test
    void twoGroupsMeetAtASeedThatStartsLate() {
        inOneRun(
                1,
                run -> {
                    run.start("a", "tag of a", "never-started", "c");
                    run.start("b", "tag of b", "a");
                    run.run(Scenario.PATIENCE);
                    run.start("c", "tag of c");
                    run.start("d", "tag of d", "c");
                    run.settle(
                            "In each period, also ping one of the seeds at which you list no"
                                    + " member.");
                });
    }

    @Test
    void theDeadAreNoHelpers() {
        withFiveMembers(run -> {
            run.kill("a");
            run.kill("e");
            run.run(Scenario.PATIENCE);
            run.cut(List.of("b"), List.of("c"));
            run.trustTheLiving(
                    Scenario.PATIENCE,
                    "Only d can help. Choose helpers among the living, without the target and the"
                            + " node itself.");
        });
    }

    @Test
    void aNewcomerLearnsOfHundredsOfMembers() {
        String advice = "A view may have any number of members. Write their number as an int.";
        Scenario run = new Scenario(protocol(), 1);
        run.network.tell("a starts, and is the seed of %s more nodes".formatted(HUGE));
        run.network.start("a", "", List.of());
        for (int i = 0; i < HUGE; i++) {
            run.network.start("n" + i, "", List.of("a"));
        }
        run.awaitFullView("a", advice);
        run.start("z", "", "a");
        run.awaitFullView("z", advice);
    }

    @Test
    void aRunRepeatsExactly() {
        if (!eventsOfARun().equals(eventsOfARun())) {
            throw new Story(
                    "Two runs with the same random seed differ.",
                    List.of(),
                    "Take all chance from the constructor's random, also for Collections.shuffle."
                            + " Use no clock, and no static field that changes.");
        }
    }

    private List<Event> eventsOfARun() {
        Scenario run = new Scenario(protocol(), 1);
        run.form(SMALL);
        run.kill("c");
        run.run(Scenario.PATIENCE);
        return run.network.timeline.events();
    }

    private long packetsOfANode(int size) {
        Scenario run = new Scenario(protocol(), 1);
        run.form(size);
        run.run(Scenario.PATIENCE); // the news of the joins may still cost packets
        int before = run.network.sent();
        run.run(Scenario.PATIENCE);
        return Math.ceilDiv(run.network.sent() - before, size);
    }

    private static String traffic(int size, long packets) {
        return "among %s members, a node sends %s packets in %s ticks, on average"
                .formatted(size, packets, Scenario.PATIENCE);
    }
}
