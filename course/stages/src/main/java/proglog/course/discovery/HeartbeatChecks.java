package proglog.course.discovery;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage 7a: nodes join through a seed and notice a death, in a network that loses nothing.
public abstract class HeartbeatChecks extends SimulatedChecks {

    private static final String DROPS_THE_LIVING =
            "No packet between the living was lost. Does a node wait long enough for the next one,"
                    + " and does each packet count as a sign of life?";

    @Override
    final boolean probes() {
        return false;
    }

    @Test
    void aNodeAloneListsItself() {
        inEachRun(run -> {
            run.start("a", "tag of a");
            run.settle("A node is a member itself, however long it hears nothing.");
        });
    }

    @Test
    void nodesLearnEachOthersTags() {
        inEachRun(run -> {
            run.start("a", "");
            run.start("b", "any text: 127.0.0.1:8400, k=v; x|y\ngr\u00fc\u00dfe ", "a");
            run.start("c", "long \ud83d\ude00 ".repeat(40), "a");
            run.settle(
                    "Does b send to its seed, and does a learn of b from that packet? A tag is any"
                            + " text: writeUTF and readUTF keep it whole.");
        });
    }

    @Test
    void fiveNodesFindEachOtherThroughOneSeed() {
        withFiveMembers(run -> run.trustTheLiving(Scenario.PATIENCE, DROPS_THE_LIVING));
    }

    @Test
    void allNodesMayHaveTheSameSeeds() {
        inEachRun(run -> {
            for (String name : List.of("a", "b", "c")) {
                run.start(name, "tag of " + name, "never-started", "a", "b");
            }
            run.settle("A seed may be the node itself, or never respond. Is every seed tried?");
        });
    }

    @Test
    void aSeedMayStartLate() {
        inEachRun(run -> {
            run.start("b", "tag of b", "a");
            run.start("c", "tag of c", "b", "never-started", "d");
            run.run(Scenario.PATIENCE);
            run.start("a", "tag of a");
            run.start("d", "tag of d");
            run.settle("Keep trying a seed until a member is known there, also after others join.");
        });
    }

    @Test
    void allDropACrashedMember() {
        withFiveMembers(run -> crash(run, "c"));
    }

    @Test
    void theClusterOutlivesItsSeed() {
        withFiveMembers(run -> {
            crash(run, "a");
            run.start("f", "tag of f", "d");
            run.settle("Any member can be a seed. It must pass on the living, and not the dead.");
        });
    }

    @Test
    void aNewNodeStartsAtTheAddressOfADeadSeed() {
        withFiveMembers(run -> {
            crash(run, "a");
            run.network.handOver("a", "f");
            run.start("f", "tag of f");
            run.settle("Try a seed again when the member at its address has been dropped.");
        });
    }

    @Test
    void theLastNodeDropsAllOthers() {
        withFiveMembers(run -> {
            List.of("a", "b").forEach(run::kill);
            crash(run, "c");
            crash(run, "d");
        });
    }

    private static void crash(Scenario run, String name) {
        run.kill(name);
        run.keepTheLiving(Scenario.PATIENCE, DROPS_THE_LIVING);
        run.requireSettled(
                "Does silence end a membership in time, counted in ticks? And old news from a third"
                        + " node must not bring a dead member back.");
    }
}
