package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.topics.catalogue.Assignments;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;

/// The catalogue has the ticket 7 for the replica, unless it is `unclaimed`, `elsewhere` or
/// `deleted`.
final class FilePlanTest {

    @ParameterizedTest
    @CsvSource({
        // phase, ticket on disk, facts, next step
        "VOTER, 7, log, Open",
        "FOUNDER, 7, unopened, Open",
        "FENCED, 7, unopened, none",
        "SEED, 0, log, Seed",
        "SEED, 0, mayBeEmpty, NEW_TICKET",
        "SEED, 8, unopened mayBeEmpty complete, Seed",
        "SEED, 8, log mayBeEmpty, Seed",
        "FOUNDER, 0, unclaimed leaving, NEW_TICKET",
        "FOUNDER, 0, leaving, none",
        "VOTER, 0, '', NEW_TICKET",
        "VOTER, 7, '', NEW_TICKET",
        "VOTER, 8, log, NEW_TICKET",
        "VOTER, 8, unopened, COMPLETE",
        "VOTER, 8, unopened complete, StoreClaim",
        "VOTER, 8, log leaving, none",
        "VOTER, 8, log clusterConflict, KEEP_LAST",
        "VOTER, 7, log damage, SET_ASIDE_CORRUPT",
        "VOTER, 7, log conflict, KEEP_LAST",
        "elsewhere, 7, log, DELETE",
        "elsewhere, 7, log former, SET_ASIDE_FORMER",
        "elsewhere, 0, log former, DELETE",
        "elsewhere, 7, log conflict wasOpen, KEEP_LAST",
        "deleted, 7, log, DELETE_ALL",
        "deleted, 7, log clusterConflict, KEEP_LAST",
        "deleted, 7, log clusterConflict wasOpen, DELETE_ALL",
        "VOTER, 7, log shared, MARK_SEPARATED",
        "VOTER, 7, log shared separated, Open",
        "VOTER, 8, log shared, KEEP_SHARED",
        "VOTER, 0, log shared aside, KEEP_SHARED",
        "VOTER, 8, log shared aside, TAKE_BACK",
        "VOTER, 7, log shared aside, KEEP_SHARED_ASIDE",
        "SEED, 0, log shared, Seed",
        "deleted, 7, log shared, KEEP_SHARED",
        "deleted, 7, log shared separated, DELETE_ALL"
    })
    void choosesTheNextStep(String phase, long ticket, String facts, String step) {
        Predicate<String> has = List.of(facts.split(" ", -1))::contains;
        PartitionEntry.Builder partition = PartitionEntry.newBuilder().setId(1);
        if (Character.isUpperCase(phase.charAt(0))) {
            ReplicaEntry.Builder own = partition.addReplicasBuilder().setNode("a");
            own.setPhase(Phase.valueOf("PHASE_" + phase)).setIsLeaving(has.test("leaving"));
            own.setMayBeEmpty(has.test("mayBeEmpty")).setTicket(has.test("unclaimed") ? 0 : 7);
        }
        var aside = new FileView(7, true, false, false, "", false, false, false, Optional.empty());
        var files =
                new FileView(
                        ticket,
                        has.test("log"),
                        has.test("unopened"),
                        has.test("separated"),
                        has.test("former") ? "other" : Assignments.group(partition.build()),
                        has.test("conflict"),
                        has.test("damage"),
                        has.test("clusterConflict"),
                        Optional.of(aside).filter(_ -> has.test("aside")));

        var plan =
                new FilePlan(
                        files,
                        Optional.of(partition.build()).filter(_ -> !phase.equals("deleted")),
                        Assignments.on(partition.build(), "a"),
                        Optional.empty(),
                        has.test("shared"),
                        has.test("wasOpen"),
                        has.test("complete"));

        assertThat(plan.next().map(FilePlanTest::name).orElse("none")).isEqualTo(step);
    }

    private static String name(Step.Work work) {
        return work instanceof Step.OnFiles step
                ? step.change().name()
                : work.getClass().getSimpleName();
    }
}
