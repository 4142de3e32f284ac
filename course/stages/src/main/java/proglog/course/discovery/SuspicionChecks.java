package proglog.course.discovery;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage 7c: a silent member is suspected first, and a living one refutes that.
public abstract class SuspicionChecks extends SimulatedChecks {

    private static final int PAUSES = 300; // more incarnations than a byte holds
    private static final String REFUTE =
            "A failed probe only makes a suspect. Does the suspect hear of that and raise its"
                    + " incarnation, and does the higher incarnation end the suspicion and its"
                    + " timer everywhere?";

    @Test
    void aShortPauseIsNoDeath() {
        withFiveMembers(run -> pauseBriefly(run, REFUTE));
    }

    @Test
    void aCrashedMemberIsSuspectedBeforeItIsDropped() {
        withFiveMembers(run -> {
            run.kill("c");
            boolean wasSuspected = false;
            for (int i = 0; i < Scenario.PATIENCE; i++) {
                run.keepTheLiving(1, REFUTE);
                for (SimulatedNode node : run.network.running()) {
                    boolean isListed = node.members.containsKey("c");
                    wasSuspected |= isListed && node.suspects.contains("c");
                    if (!isListed && !wasSuspected) {
                        throw run.story(
                                node.name,
                                "c",
                                node.name + " drops c, which no node has suspected",
                                "While a member is a suspect, members() and suspects() have it.");
                    }
                }
            }
            run.requireSettled(
                    "A suspicion that is not refuted must end in a death. Hearing it again must not"
                            + " restart its timer, and only a higher incarnation refutes it.");
        });
    }

    @Test
    void aMemberRefutesEachNewSuspicion() {
        Scenario run = new Scenario(protocol(), 1);
        String advice =
                "Short pauses must not add up, and an incarnation may be any int. " + REFUTE;
        run.form(3);
        run.pauseBriefly("c", PAUSES, advice);
        pauseBriefly(run, advice);
        run.kill("c");
        run.settle("An incarnation may be any int. Compare boxed numbers with equals.");
    }

    @Test
    void lostAndRepeatedPacketsAreNoDeath() {
        withFiveMembers(run -> {
            run.network.tell("from now on one packet in ten is lost, and one in ten comes twice");
            run.network.lose(0.1);
            run.keepTheLiving(2 * Scenario.PATIENCE, REFUTE);
            run.kill("c");
            run.keepTheLiving(Scenario.PATIENCE, REFUTE);
            run.requireSettled("A late copy of old news must not override newer news.");
        });
    }

    @Test
    void aSuspicionOutlivesTheNodesThatHadItFirst() {
        String advice = "A node that only hears of a suspicion starts a timer, too.";
        withFiveMembers(run -> {
            run.kill("c");
            List<String> first = List.of();
            for (int i = 0; i < Scenario.PATIENCE && suspecting(run).size() < 4; i++) {
                first = suspecting(run);
                run.run(1);
            }
            first.forEach(run::kill);
            run.settle(advice);
        });
    }

    @Test
    void twoNodesThatSuspectEachOtherKeepTalking() {
        String advice = "A suspect is still probed, or it may never hear of the suspicion.";
        inEachRun(run -> {
            run.form(2);
            run.cut(List.of("a"), List.of("b"));
            run.keepTheLiving(Scenario.BRIEF / 2, REFUTE);
            run.heal();
            run.keepTheLiving(Scenario.PATIENCE, advice);
        });
    }

    @Test
    void veryLatePacketsChangeNothing() {
        withFiveMembers(run -> {
            pauseBriefly(run, REFUTE);
            pauseBriefly(run, REFUTE);
            run.kill("d");
            run.run(2 * Scenario.PATIENCE);
            run.ignoreOldPackets(
                    "News with a lower incarnation overrides nothing. Keep the dead in the view,"
                            + " or an old packet brings them back.");
        });
    }

    private static List<String> suspecting(Scenario run) {
        return run.network.running().stream()
                .filter(node -> node.suspects.contains("c") || !node.members.containsKey("c"))
                .map(node -> node.name)
                .toList();
    }

    private static void pauseBriefly(Scenario run, String advice) {
        run.pause("c");
        run.keepTheLiving(Scenario.BRIEF, advice);
        run.resume("c");
        run.keepTheLiving(Scenario.PATIENCE, advice);
        run.requireNoSuspicion(advice);
    }
}
