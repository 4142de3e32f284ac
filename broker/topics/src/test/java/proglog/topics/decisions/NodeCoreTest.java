package proglog.topics.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import proglog.consensus.ClusterNode;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.SharedIds;
import proglog.topics.decisions.Step.Chore;
import proglog.topics.decisions.Step.FileChange;
import proglog.topics.decisions.Step.Work;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.NodeReport;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;

/// The core of the node `a`, whose partitions also have replicas on `b` and `c`. The test ends the
/// steps, and says what Raft and the other nodes report.
final class NodeCoreTest {

    private static final long MILLI = 1_000_000;
    private static final long TICKET = 7;
    private static final List<ClusterNode> NODES =
            Stream.of("a", "b", "c").map(name -> new ClusterNode(name, name, name)).toList();
    private static final FileView CLAIMED =
            new FileView(TICKET, true, false, false, "", false, false, false, Optional.empty());

    private final NodeCore core = new NodeCore("a", Duration.ofSeconds(1), Duration.ZERO, 2);
    private final CatalogueState.Builder all = CatalogueState.newBuilder().setPlacement(1);
    private final Map<Long, ReplicaStatus> statuses = new HashMap<>();
    private final List<Step> running = new ArrayList<>();
    private final List<NodeAction> others = new ArrayList<>();
    private final List<Long> polls = new ArrayList<>();
    private final ReplicaReport.Builder raft =
            ReplicaReport.newBuilder().setIsOpen(true).setTerm(4);
    private Optional<String> leader = Optional.empty();
    private Predicate<NodeAction> throwing = _ -> false;
    private Optional<Duration> alarm = Optional.empty();
    private long term = 4;
    private long now;

    private void feed(NodeEvent event) {
        for (NodeAction action : core.handle(now, event)) {
            if (throwing.test(action)) {
                action.failed("it has thrown").ifPresent(this::feed);
                continue;
            }
            switch (action) {
                case Step step -> running.add(step);
                case NodeAction.Observe(var partition) -> {
                    polls.add(partition.getId());
                    var view = new RaftView(raft.build(), leader, term, 0, NODES, false);
                    feed(new NodeEvent.Observed(partition.getId(), view));
                }
                case NodeAction.Quiesce(long id, _) ->
                        feed(new NodeEvent.Quiesced(id, true, alarm));
                case NodeAction.Publish(long id, var status) ->
                        statuses.compute(id, (_, _) -> status.orElse(null));
                default -> others.add(action);
            }
        }
    }

    private void pass(long millis) {
        long end = now + millis * MILLI;
        do {
            now = Math.clamp(core.wakeNanos(), now, end);
            feed(new NodeEvent.Tick(NODES, false, false, false));
        } while (now < end || core.wakeNanos() <= now);
    }

    private List<Work> works() {
        return running.stream().map(Step::work).toList();
    }

    private void end(Class<? extends Work> kind, Step.Result result) {
        List<Step> ended = running.stream().filter(step -> kind.isInstance(step.work())).toList();
        assertThat(ended).as("%s among %s", kind, works()).isNotEmpty();
        running.removeAll(ended);
        ended.forEach(step -> feed(new NodeEvent.Ended(step, result)));
    }

    private void put(long id, String... nodes) {
        PartitionEntry.Builder partition =
                PartitionEntry.newBuilder().setName("log" + id).setId(id);
        for (String node : nodes) {
            partition
                    .addReplicasBuilder()
                    .setNode(node)
                    .setPhase(Phase.PHASE_VOTER)
                    .setTicket(TICKET);
        }
        all.putPartitions(partition.getName(), partition.build());
        feed(new NodeEvent.CatalogueChanged(all.build(), SharedIds.of(all.build())));
    }

    private void load(Long... files) {
        pass(0);
        end(Chore.class, new Step.Done());
        pass(0);
        end(Chore.class, new Step.Listed(List.of(files)));
    }

    private void open(int partitions, String... nodes) {
        LongStream.rangeClosed(1, partitions).forEach(id -> put(id, nodes));
        load();
        while (!running.isEmpty()) {
            Step step = running.removeFirst();
            boolean isOpen = step.work() instanceof Step.Open;
            feed(new NodeEvent.Ended(step, isOpen ? new Step.Done() : new Step.Found(CLAIMED)));
        }
    }

    private NodeReport.Builder report(ReplicaReport.Builder replica) {
        NodeReport.Builder report = NodeReport.newBuilder().setEpoch(1);
        all.getPartitionsMap()
                .values()
                .forEach(one -> report.putReplicas(Assignments.group(one), replica.build()));
        return report;
    }

    private void reports(String node, NodeReport.Builder report, String... changed) {
        feed(new NodeEvent.Reported(node, Optional.of(report.build()), Set.of(changed), now));
    }

    private ReplicaReport.Builder peer() {
        return ReplicaReport.newBuilder().setIsOpen(true).setTerm(4).setLastIndex(0);
    }

    private ReplicaStatus status() {
        return Objects.requireNonNull(statuses.get(1L));
    }

    // The partitions become quiescent under the leader `name`.
    private void quiesce(int partitions, String name, NodeReport.Builder ofB, String... nodes) {
        leader = Optional.of(name);
        raft.setLeads(name.equals("a"));
        open(partitions, nodes);
        reports("a", report(raft));
        reports(
                "b",
                report(peer().setLeads(name.equals("b")).setIsQuiescent(true))
                        .mergeFrom(ofB.build()));
        reports("c", report(peer().setIsQuiescent(true)));
        pass(200);
        end(Step.Barrier.class, new Step.Done());
        pass(2000);
        assertThat(statuses.values()).noneMatch(ReplicaStatus::isAwake);
        polls.clear();
    }

    private void quiesce(int partitions, String name) {
        quiesce(partitions, name, NodeReport.newBuilder(), "a", "b", "c");
    }

    @Test
    void aLateBarrierAndTheLeadersReportBringAReplicaInSync() {
        leader = Optional.of("b");
        open(1, "a", "b", "c");
        reports("b", report(peer().setLeads(true).setNext(1)));
        pass(6000);
        end(Step.Barrier.class, new Step.Done());
        pass(6000);
        end(Step.Barrier.class, new Step.Done());
        assertThat(status().report().getIsBehind()).as("it lacks a record").isTrue();

        reports("b", report(peer().setLeads(true)), status().group());
        pass(200);

        assertThat(status().report().getIsBehind()).isFalse();
        assertThat(running).isEmpty();
    }

    @Test
    void aReplicaThatWaitsForItsPollStaysInSyncUntilItsLeaderReportsMore() {
        quiesce(1, "b");
        feed(new NodeEvent.RaftChanged(1));
        now += 60_000 * MILLI;
        reports("b", report(peer().setLeads(true)));
        assertThat(status().sync().isInSync(now, core.status().polledAt())).isTrue();

        now += 11_000 * MILLI;
        reports("b", report(peer().setLeads(true).setNext(1)), status().group());

        assertThat(status().sync().isInSync(now, core.status().polledAt())).isFalse();
    }

    @Test
    void touchesNoFilesUntilItsCatalogueIsCurrent() {
        put(1, "a");
        pass(0);
        end(Chore.class, new Step.Failed("no majority"));
        assertThat(running).isEmpty();
        pass(5000);

        assertThat(works()).containsExactly(Chore.LOAD);
        assertThat(core.status().isCurrent()).isFalse();
    }

    @Test
    void deletesTheFilesOfItsClusterThatTheCatalogueLacks() {
        put(1, "b");
        load(2L, 7L << Integer.SIZE);
        end(Step.OnFiles.class, new Step.Found(CLAIMED));
        assertThat(running).extracting(Step::id).containsExactly(2L);
        assertThat(works())
                .containsExactly(new Step.OnFiles(FileChange.DELETE_ALL, Optional.empty(), ""));

        end(Step.OnFiles.class, new Step.Found(CLAIMED));

        assertThat(core.life(2)).isEmpty();
    }

    @Test
    void aFailedStepIsRetriedAfterThreeSecondsAndItsProblemIsLoggedOnce() {
        put(1, "a");
        load();
        end(Step.OnFiles.class, new Step.Failed("no space"));
        pass(2999);
        assertThat(running).isEmpty();
        pass(1);
        end(Step.OnFiles.class, new Step.Found(CLAIMED));
        assertThat(status().report().getProblem()).isEqualTo("no space");

        end(Step.Open.class, new Step.Failed("no space"));

        assertThat(others).containsOnlyOnce(new NodeAction.Warn(1, "no space"));
    }

    @Test
    void aRaftMemberThatFailsIsClosedWithoutAPollAndOpenedAgain() {
        quiesce(1, "b");
        feed(new NodeEvent.RaftFailed(1, "its disk is gone"));
        feed(new NodeEvent.ActionFailed(1, "the log is closed"));
        pass(0);
        assertThat(status().report().getProblem()).isEqualTo("its disk is gone");
        end(Step.Close.class, new Step.Done());
        assertThat(polls).isEmpty();

        opensAfterAPause();
    }

    private void opensAfterAPause() {
        pass(2999);
        assertThat(running).isEmpty();
        pass(1);
        end(Step.OnFiles.class, new Step.Found(CLAIMED));
        end(Step.Open.class, new Step.Done());
        pass(1);
        assertThat(status().report().getProblem()).isEmpty();
    }

    @Test
    void aRaftMemberMayFailBeforeTheCoreHearsThatItIsOpen() {
        put(1, "a");
        load();
        end(Step.OnFiles.class, new Step.Found(CLAIMED));
        feed(new NodeEvent.RaftFailed(1, "its disk is gone"));
        end(Step.Open.class, new Step.Done());
        end(Step.Close.class, new Step.Done());

        assertThat(status().report().getProblem()).isEqualTo("its disk is gone");
        opensAfterAPause();
    }

    @Test
    void noStepTouchesTheFilesUntilACloseHasSucceeded() {
        quiesce(1, "b");
        put(1, "b");
        end(Step.Close.class, new Step.Failed("no thread"));
        pass(2999);
        assertThat(running).isEmpty();
        pass(1);

        assertThat(works()).containsExactly(new Step.Close());
    }

    @Test
    void aPollThatThrowsIsRepeatedAndClosesTheReplicaIfThatLasts() {
        quiesce(1, "b");
        throwing = NodeAction.Observe.class::isInstance;
        feed(new NodeEvent.RaftChanged(1));
        pass(1999);
        assertThat(running).isEmpty();
        pass(1);
        end(Step.Close.class, new Step.Done());

        assertThat(others).containsOnlyOnce(new NodeAction.Warn(1, "it has thrown"));
        throwing = _ -> false;
        opensAfterAPause();
    }

    @Test
    void aStatusIsPublishedAgainAfterAFailure() {
        throwing = NodeAction.Publish.class::isInstance;
        put(1, "a");
        load();
        throwing = _ -> false;
        pass(3000);

        assertThat(status().report().getProblem()).isEqualTo("it has thrown");
    }

    @Test
    void anExceptionInTheCoreStopsOnlyTheReplicaThatHasCausedIt() {
        quiesce(2, "b");
        feed(new NodeEvent.Quiesced(1, true, Optional.of(Duration.ofSeconds(Long.MIN_VALUE))));
        feed(new NodeEvent.RaftChanged(2));
        pass(0);

        assertThat(running).containsExactly(new Step(Step.Lane.FILES, 1, new Step.Close()));
        assertThat(status().report().getProblem()).contains("ArithmeticException");
        assertThat(others).filteredOn(NodeAction.LogBug.class::isInstance).hasSize(1);
        assertThat(polls).containsExactly(2L);
    }

    @Test
    void afterAnExceptionAboutTheWholeNodeNoReplicaMissesAChange() {
        quiesce(2, "b");
        feed(new NodeEvent.Reported("c", Optional.of(report(peer()).build()), Set.of("?"), now));
        pass(600);

        assertThat(others).filteredOn(NodeAction.LogBug.class::isInstance).hasSize(1);
        assertThat(polls).contains(1L, 2L);
    }

    @Test
    void aPartitionThatAClientWaitsForOpensFirst() {
        feed(new NodeEvent.FilesPaused(true));
        LongStream.rangeClosed(1, 100).forEach(id -> put(id, "a"));
        load();
        feed(new NodeEvent.Asked(77, Urgency.ASKED));
        feed(new NodeEvent.FilesPaused(false));

        assertThat(running).extracting(Step::id).containsExactly(77L, 1L, 2L);
        assertThat(core.status().isOpening()).isTrue();
    }

    @Test
    void aCandidateStartsAnElectionAtItsTurnWithoutFrequentPolls() {
        open(1, "b", "a", "c");
        pass(5000);
        assertThat(running).as("alone, it is no majority").isEmpty();
        reports("a", report(peer()));
        reports("b", report(peer().setIsOrphaned(true)));
        polls.clear();

        pass(899);
        assertThat(running).isEmpty();
        pass(3);

        assertThat(works()).containsExactly(new Step.StartElection(4));
        assertThat(polls).hasSizeLessThanOrEqualTo(4);
    }

    private void putBorn(String firstLeader, Phase phase, long ticket) {
        PartitionEntry.Builder partition = PartitionEntry.newBuilder().setName("log1").setId(1);
        partition.addReplicasBuilder().setNode("a").setPhase(phase).setTicket(ticket);
        Stream.of("b", "c")
                .forEach(node ->
                        partition.addReplicasBuilder().setNode(node).setPhase(Phase.PHASE_FOUNDER));
        all.putPartitions("log1", partition.setFirstLeader(firstLeader).build());
        feed(new NodeEvent.CatalogueChanged(all.build(), SharedIds.of(all.build())));
    }

    private static Step.Found blank(long ticket, boolean hadConflict) {
        return new Step.Found(
                new FileView(
                        ticket,
                        false,
                        ticket != 0,
                        false,
                        "",
                        false,
                        false,
                        hadConflict,
                        Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "new, true",
        "ticket found before its claim, false",
        "ticket found after its claim, false",
        "another first leader, false",
        "joined after a lost disk, false",
        "catalogue may have gone back, false",
        "opening failed, false"
    })
    void onlyAProvablyNewReplicaLeadsTheFirstTermAndOnlyOnce(String past, boolean leads) {
        String first = past.startsWith("another") ? "b" : "a";
        term = 1;
        raft.setTerm(0);
        putBorn(first, Phase.PHASE_FOUNDER, past.endsWith("after its claim") ? TICKET : 0);
        load();
        end(Step.OnFiles.class, blank(past.startsWith("ticket found") ? TICKET : 0, false));
        if (!past.endsWith("after its claim")) {
            end(Step.OnFiles.class, blank(TICKET, past.startsWith("catalogue")));
            putBorn(
                    first,
                    past.startsWith("joined") ? Phase.PHASE_VOTER : Phase.PHASE_FOUNDER,
                    TICKET);
            end(Step.StoreClaim.class, new Step.Done());
        }
        if (past.equals("opening failed")) {
            end(Step.Open.class, new Step.Failed("no space"));
            pass(3000);
            end(Step.OnFiles.class, blank(TICKET, false));
        }
        end(Step.Open.class, new Step.Done());
        Stream.of("b", "c")
                .forEach(node -> reports(node, report(peer().setTerm(0).setIsOrphaned(true))));
        pass(100);

        assertThat(works())
                .containsExactly(leads ? new Step.LeadFirstTerm() : new Step.StartElection(1));
        end(Work.class, new Step.Done());
        pass(3000);
        assertThat(works()).containsExactly(new Step.StartElection(1));
    }

    @Test
    void aReportCausesAPollOnlyOfTheReplicasThatItChanges() {
        quiesce(500, "b");
        pass(60_000);
        assertThat(polls).isEmpty();

        reports("c", report(peer()), "log-7-0");
        pass(0);

        assertThat(polls).containsExactly(7L);
    }

    @Test
    void aQuiescentFollowerIsOrphanedWhenItsLeaderIsDown() {
        quiesce(1, "b");
        raft.setIsQuiescent(true);
        feed(new NodeEvent.Reported("b", Optional.empty(), Set.of(), now));
        pass(0);

        assertThat(status().isOrphaned()).isTrue();
        assertThat(status().isAwake()).isTrue();
        assertThat(others).endsWith(new NodeAction.Wake(1), new NodeAction.Announce());
    }

    @Test
    void aQuiescentReplicaStaysInSyncByTheUnchangedReportsOfItsLeader() {
        quiesce(1, "b");
        pass(60_000);
        assertThat(status().sync().isInSync(now, core.status().polledAt())).isFalse();

        reports("b", report(peer().setLeads(true)));

        assertThat(status().sync().isInSync(now, core.status().polledAt())).isTrue();
    }

    @Test
    void anAlarmOfMoreThanAnHourWakesNoReplica() {
        alarm = Optional.of(Duration.ofMinutes(61));
        quiesce(1, "b");
        pass(Duration.ofMinutes(59).toMillis());
        reports("b", report(peer().setLeads(true)));
        pass(Duration.ofSeconds(50).toMillis());
        reports("b", report(peer().setLeads(true)));
        alarm = Optional.of(Duration.ofMinutes(1));
        pass(9900);
        assertThat(polls).containsExactly(1L);
        assertThat(others).doesNotContain(new NodeAction.Wake(1));

        pass(60_000);

        assertThat(others).contains(new NodeAction.Wake(1));
    }

    @Test
    void aLeaderThatIsCutOffChecksItsQuorum() {
        quiesce(1, "a");
        feed(new NodeEvent.Reported("b", Optional.empty(), Set.of(), now));
        pass(0);
        assertThat(running).isEmpty();
        feed(new NodeEvent.Reported("c", Optional.empty(), Set.of(), now));
        pass(0);

        assertThat(works()).containsExactly(new Step.CheckQuorum(Duration.ofSeconds(2)));
    }

    @Test
    void anInterimLeaderReturnsTheLeadershipFiveSecondsAfterTheRecoveryOfANode() {
        quiesce(1, "a", NodeReport.newBuilder().setIsOpening(true), "b", "a", "c");
        reports("b", report(peer().setIsQuiescent(true)));
        pass(4900);
        assertThat(running).isEmpty();
        pass(600);

        assertThat(works()).containsExactly(new Step.Transfer(List.of("b")));
    }

    @Test
    void theRecoveryOfANodeConcernsNoOtherReplica() {
        quiesce(1, "a", NodeReport.newBuilder().setIsOpening(true), "a", "b", "c");
        reports("b", report(peer().setIsQuiescent(true)));
        pass(1000);

        assertThat(polls).isEmpty();
    }

    @Test
    void aNodeThatStopsTriesOnceToTransferEachLeadership() {
        quiesce(1, "a");
        feed(new NodeEvent.Stopping());
        pass(0);
        assertThat(works()).containsExactly(new Step.Transfer(List.of("b", "c")));
        assertThat(core.status().hasHandedOver()).isFalse();

        end(Step.Transfer.class, new Step.Failed("they lag"));
        pass(2000);

        assertThat(running).isEmpty();
        assertThat(core.status().hasHandedOver()).isTrue();
    }

    @Test
    void aNodeThatStopsWaitsForATransferThatHasBegun() {
        quiesce(1, "a");
        feed(new NodeEvent.Stopping());
        pass(0);

        leader = Optional.empty();
        raft.setLeads(false);
        feed(new NodeEvent.RaftChanged(1));
        pass(200);
        assertThat(core.status().hasHandedOver()).isFalse();

        end(Step.Transfer.class, new Step.Done());
        assertThat(core.status().hasHandedOver()).isTrue();
    }

    @Test
    void aLeaderWithAFullDiskKeepsTryingToTransferItsLeadership() {
        quiesce(1, "a");
        feed(new NodeEvent.DiskChanged(true));
        pass(0);
        end(Step.Transfer.class, new Step.Failed("they lag"));
        pass(900);
        assertThat(running).isEmpty();
        pass(700);

        assertThat(works()).containsExactly(new Step.Transfer(List.of("b", "c")));
    }

    // The replicas of these partitions on `c` have no vote yet.
    private void join(LongStream ids, Phase phase) {
        ids.forEach(id -> {
            PartitionEntry.Builder partition = all.getPartitionsOrThrow("log" + id).toBuilder();
            partition.getReplicasBuilder(2).setPhase(phase);
            all.putPartitions(partition.getName(), partition.build());
        });
        feed(new NodeEvent.CatalogueChanged(all.build(), SharedIds.of(all.build())));
        pass(1000);
    }

    private List<Long> changingVoters() {
        return running.stream()
                .filter(step -> step.work() instanceof Step.ChangeVoters)
                .map(Step::id)
                .toList();
    }

    private void failChangesOfVoters() {
        end(Step.ChangeVoters.class, new Step.Failed("it has not caught up"));
        pass(3000);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "IN_USE"})
    void movesThatKeepFailingLetAnotherMoveBegin(Urgency ofTheFailing) {
        int failing = 2 * Step.Lane.VOTERS.limit;
        long other = failing + 1L;
        quiesce(failing + 1, "a");
        String idle = Assignments.group(all.getPartitionsOrThrow("log" + other));
        var urgent = report(peer().setUrgency(ofTheFailing.reported()));
        reports("c", urgent.putReplicas(idle, peer().build()));
        join(LongStream.rangeClosed(1, failing), Phase.PHASE_JOINING);
        join(LongStream.of(other), Phase.PHASE_FENCED);

        for (int round = 0; round < 4; round++) { // each of them is tried twice
            assertThat(changingVoters()).hasSize(Step.Lane.VOTERS.limit).doesNotContain(other);
            failChangesOfVoters();
        }

        assertThat(changingVoters()).hasSize(Step.Lane.VOTERS.limit).contains(other);
    }

    @Test
    void longCopiesThatAdvanceGoBeforeAnotherMove() {
        int copying = 2 * Step.Lane.VOTERS.limit;
        long other = copying + 1L;
        quiesce(copying + 1, "a");
        join(LongStream.rangeClosed(1, copying), Phase.PHASE_JOINING);
        join(LongStream.of(other), Phase.PHASE_FENCED);

        for (int round = 1; round <= 10; round++) {
            reports("c", report(peer().setLastIndex(round)));
            failChangesOfVoters();

            assertThat(changingVoters()).hasSize(Step.Lane.VOTERS.limit).doesNotContain(other);
        }
    }

    @Test
    void fetchesTheCatalogueOfANodeThatReportsALaterOne() {
        quiesce(1, "b");
        reports("c", report(peer()).setPlacement(2));
        pass(500);

        assertThat(works()).containsExactly(Chore.FETCH_CATALOGUE);
    }
}
