package proglog.course.discovery;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Stage 7c: a silent member is suspected first, and a living one refutes that.
public abstract class SuspicionChecks extends SimulatedChecks {

    private static final int PAUSE = 60;
    private static final String REFUTE =
            "A failed probe only makes a suspect. Does the suspect hear of that and raise its"
                    + " incarnation, and does the higher incarnation end the suspicion and its"
                    + " timer everywhere?";

    @Test
    @Order(1)
    void aShortPauseIsNoDeath() {
        withFiveMembers(SuspicionChecks::pauseBriefly);
    }

    @Test
    @Order(2)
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
    @Order(3)
    void aMemberRefutesEachNewSuspicion() {
        withFiveMembers(run -> {
            for (int i = 0; i < 4; i++) {
                pauseBriefly(run);
            }
        });
    }

    @Test
    @Order(4)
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

    private static void pauseBriefly(Scenario run) {
        run.pause("c");
        run.keepTheLiving(PAUSE, "A failed probe only makes a suspect. Give it time to answer.");
        run.resume("c");
        run.keepTheLiving(Scenario.PATIENCE, REFUTE);
        run.requireNoSuspicion(REFUTE);
    }
}
