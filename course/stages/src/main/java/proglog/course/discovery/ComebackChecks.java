package proglog.course.discovery;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import proglog.course.Score;

/// Stage 7d: a member that was taken for dead, or was started again, comes back.
public abstract class ComebackChecks extends SimulatedChecks {

    private static final String OUTBID =
            "A restarted node begins at incarnation 0, and the others remember its last life. Does"
                + " it hear what they say of it, and respond with a higher incarnation than that,"
                + " also if only the tag or the address is wrong?";
    private static final String PING_THE_DEAD =
            "Nodes that take each other for dead send each other nothing, unless they ping the dead"
                    + " now and then. And a higher incarnation must override a death.";

    @Test
    void aMemberComesBackAfterALongPause() {
        withFiveMembers(run -> {
            run.pause("c");
            run.run(2 * Scenario.PATIENCE);
            run.resume("c");
            run.settle(
                    "Does c hear that it is taken for dead, and refute that? A higher incarnation"
                            + " must override a death.");
        });
    }

    @Test
    void aMemberRestartsAfterItsDeathWasNoticed() {
        withFiveMembers(run -> {
            for (int life = 2; life <= 3; life++) {
                run.kill("c");
                run.run(Scenario.PATIENCE);
                run.start("c", "life " + life, "a");
                run.settle(OUTBID);
            }
        });
    }

    @Test
    void aMemberRestartsBeforeItsDeathIsNoticed() {
        withFiveMembers(run -> {
            for (String tag : List.of("second life", "third life")) {
                run.kill("c");
                run.start("c", tag, "a");
                run.settle(OUTBID);
            }
        });
    }

    @Test
    void aMemberRestartsAfterManyIncarnations() {
        Scenario run = new Scenario(protocol(), 1);
        run.form(2);
        run.pauseBriefly("b", 300, OUTBID);
        run.kill("b");
        run.start("b", "second life", "a");
        run.settle(OUTBID);
    }

    @Test
    void aMemberRestartsAtAnotherAddress() {
        withFiveMembers(run -> {
            run.network.tell("c crashes, and gets another address");
            run.network.kill("c");
            run.network.move("c");
            run.start("c", "tag of c", "a");
            run.settle(OUTBID);
            run.trustTheLiving(Scenario.PATIENCE, "Do the others still probe c's old address?");
        });
    }

    @Test
    void theFirstNodeRestartsWithoutASeed() {
        withFiveMembers(run -> {
            run.kill("a");
            run.run(2 * Scenario.PATIENCE);
            run.start("a", "second life");
            run.settle(PING_THE_DEAD);
        });
    }

    @Test
    void bothSidesOfAPartitionFindEachOtherAgain() {
        withFiveMembers(run -> {
            run.kill("a"); // so that no seed can bring the two sides together
            run.cut(List.of("b", "c"), List.of("d", "e"));
            run.run(2 * Scenario.PATIENCE);
            run.heal();
            run.settle(PING_THE_DEAD);
        });
    }

    @Test
    void oldNewsDoesNotHarmAMemberThatCameBack() {
        withFiveMembers(run -> {
            for (int life = 2; life <= 4; life++) {
                run.kill("c");
                run.run(Scenario.PATIENCE);
                if (life == 3) {
                    run.network.tell("c gets another address");
                    run.network.move("c");
                }
                run.start("c", "life " + life, "a");
                run.settle(OUTBID);
            }
            run.ignoreOldPackets(
                    "A death counts only at its own incarnation. News with a lower incarnation"
                            + " changes nothing, also if it is about the node itself.");
        });
    }

    @Test
    void theDeadCostLittle() {
        Scenario run = new Scenario(protocol(), 1);
        run.form(20);
        run.network.tell("all but a and b crash");
        run.network.running().stream()
                .skip(2)
                .map(node -> node.name)
                .toList()
                .forEach(run.network::kill);
        run.run(4 * Scenario.PATIENCE);
        run.requireCalm();
    }

    @Test
    void aMemberThatStaysDeadHidesNoOther() {
        withFiveMembers(run -> {
            for (String name : List.of("a", "c", "e")) {
                run.kill(name);
                run.run(Scenario.PATIENCE);
            }
            run.start("c", "tag of c");
            run.settle("Does each dead member get its turn to be pinged?");
        });
    }

    @Test
    @Tag("score")
    void countsThePacketsUntilAllHaveDroppedACrashedMember(TestReporter reporter) {
        List<Integer> counts = new ArrayList<>();
        inEachRun(run -> {
            run.form(20);
            run.run(100);
            run.kill("k");
            int before = run.network.sent();
            for (int i = 0; i < Scenario.PATIENCE && run.isListed("k"); i++) {
                run.run(1);
            }
            counts.add(run.network.sent() - before);
        });
        new Score("cost of detecting a crash among 20 members", "packets", 729)
                .report(reporter, counts.stream().mapToInt(count -> count).average().orElseThrow());
    }
}
