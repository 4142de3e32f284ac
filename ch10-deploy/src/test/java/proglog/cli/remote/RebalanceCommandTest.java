package proglog.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.cli.FakeNode;
import proglog.topics.v1.BalancerGrpc;
import proglog.topics.v1.CancelRequest;
import proglog.topics.v1.CancelResponse;
import proglog.topics.v1.RebalanceRequest;
import proglog.topics.v1.RebalanceRequest.Step;
import proglog.topics.v1.RebalanceResponse;
import proglog.topics.v1.RebalanceResponse.Move;
import proglog.topics.v1.RebalanceResponse.Node;

/// `rebalance`, against a node whose plans are scripted.
final class RebalanceCommandTest {

    private static final Move FIRST = move("t", "a", 2 << 20);
    private static final Move SECOND = move("t:1", "b", 1 << 20);

    private final List<RebalanceResponse> responses = new CopyOnWriteArrayList<>();
    private final List<RebalanceRequest> requests = new CopyOnWriteArrayList<>();
    private final AtomicBoolean losesANode = new AtomicBoolean();
    private final FakeNode node;

    RebalanceCommandTest(@TempDir Path folder) throws IOException {
        node = new FakeNode(folder, new Balancer());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static Move move(String log, String from, long bytes) {
        return Move.newBuilder().setLog(log).setFrom(from).setTo("d").setBytes(bytes).build();
    }

    private static RebalanceResponse.Builder plan(Move... moves) {
        return RebalanceResponse.newBuilder().addAllMoves(List.of(moves));
    }

    private void script(RebalanceResponse.Builder... plans) {
        for (RebalanceResponse.Builder plan : plans) {
            responses.add(plan.build());
        }
    }

    @Test
    void showsThePlanAndChangesNothing() {
        RebalanceResponse.Builder plan = plan(FIRST, SECOND).setLeaderChanges(1);
        plan.addNodesBuilder().setName("a").setZone("x").setReplicas(2).setPlannedReplicas(1);
        plan.addNodesBuilder().setName("d").setPlannedLeaders(1).setPlannedBytes(3 << 20);
        script(plan);

        assertThat(node.rows(0, "rebalance --rate 20MiB/s"))
                .containsExactly(
                        "node|zone|replicas|leaders|size",
                        "a|x|2 -> 1|0|0 B",
                        "d|-|0|0 -> 1|0 B -> 3 MiB",
                        "",
                        "partition|from|to|size",
                        "t|a|d|2 MiB",
                        "t:1|b|d|1 MiB",
                        "",
                        "replicas to move: 2 (3 MiB); moving: 0; leaders to change: 1",
                        "throttle: 20 MiB/s on average",
                        "proglog: the setting zone is missing on d; such a node counts as a zone of"
                            + " its own, so partitions are at risk if it shares a zone with others:"
                            + " set it, and rebalance again",
                        "nothing was changed; --yes carries out the plan");
        assertThat(requests).map(RebalanceRequest::getStep).containsExactly(Step.STEP_PLAN);
    }

    @Test
    void namesEachMoveAndEndsAfterTheLastChangeOfALeader() {
        script(
                plan(FIRST, SECOND),
                plan(FIRST, SECOND).setBegun(FIRST),
                plan(SECOND).addMoving("t").setBegun(SECOND),
                plan().addMoving("t:1"),
                plan().setLeaderChanges(1),
                plan());

        assertThat(node.rows(0, "rebalance --yes --parallel 1 --without a,b"))
                .containsSequence(
                        "1 of 2: t moves from a to d (2 MiB)",
                        "2 of 2: t:1 moves from b to d (1 MiB)",
                        "no replicas are left on a, b")
                .endsWith("the cluster is balanced");
        assertThat(requests)
                .hasSize(6)
                .allMatch(request -> request.getWithoutList().equals(List.of("a", "b")))
                .map(RebalanceRequest::getStep)
                .startsWith(Step.STEP_PLAN, Step.STEP_FIRST, Step.STEP_NEXT);
        assertThat(requests.get(1).getMaxMoving()).isOne();
    }

    @Test
    void beginsNoMoveWhileTheRateDelaysIt() {
        script(
                plan(FIRST, SECOND),
                plan(FIRST, SECOND).setBegun(FIRST),
                plan(SECOND).addMoving("t"),
                plan());

        node.rows(0, "rebalance --yes --rate 1");

        assertThat(requests).map(RebalanceRequest::getMaxMoving).containsExactly(0, 4, 0, 0);
    }

    @Test
    void givesUpAfterTheTimeoutThoughTheRateDelaysTheNextMove() {
        script(
                plan(FIRST, SECOND),
                plan(FIRST, SECOND).setBegun(FIRST),
                plan(SECOND).addMoving("t").setObstacle("'t' has no leader"));

        assertThat(node.rows(3, "rebalance --yes --rate 1 --timeout 1ms").getLast())
                .startsWith("proglog: the rebalance has stalled: 't' has no leader;");
    }

    @Test
    void givesUpWhenANodeStaysDownAfterThePlan() {
        script(plan(FIRST));
        losesANode.set(true);

        assertThat(node.rows(3, "rebalance --yes --timeout 1ms").getLast())
                .contains("has stalled", "d is down");
    }

    @Test
    void doesNotCallAClusterBalancedWhoseNodeHasNoRoom() {
        script(plan().addNodes(Node.newBuilder().setName("d").setLacksRoom(true)));

        assertThat(node.rows(0, "rebalance"))
                .contains("no move would help")
                .anyMatch(line -> line.startsWith("proglog: d has no room for its share"));
        assertThat(node.rows(3, "rebalance --yes").getLast())
                .startsWith("proglog: the cluster is not balanced: d has no room");
    }

    @Test
    void namesTheClusterTheDrainingNodesAndThoseThatDiffer() {
        script(
                plan().addNodes(Node.newBuilder().setName("c").setIsDraining(true))
                        .addNodes(
                                Node.newBuilder().setName("d").addDifferences("its ACL differs")));

        assertThat(node.rows(3, "rebalance -y"))
                .anyMatch(line -> line.matches("rebalancing the cluster at 127.0.0.1:.*"))
                .anyMatch(line -> line.startsWith("proglog: c is draining"))
                .last()
                .asString()
                .contains("d gets no replicas and no leaders", "its ACL differs");
    }

    @Test
    void printsThePlanAsJson() {
        script(plan(FIRST).addNodes(Node.newBuilder().setName("a").setReplicas(1)));

        assertThat(node.rows(0, "rebalance --json").getFirst())
                .startsWith("{\"cluster\":")
                .contains("{\"node\":\"a\",\"zone\":null,\"replicas\":1,")
                .contains("[{\"partition\":\"t\",\"from\":\"a\",\"to\":\"d\",\"bytes\":2097152}]")
                .endsWith("\"carriedOut\":false,\"balanced\":false}");
    }

    @Test
    void stopsWhenAnotherCommandCancelsIt() {
        script(plan(FIRST).setCancellations(3), plan().setIsCancelled(true));

        assertThat(node.rows(3, "rebalance --yes").getLast()).contains("was cancelled");
        assertThat(requests.getLast().getCancellations()).isEqualTo(3);
    }

    @Test
    void saysWhatItHasCancelled() {
        assertThat(node.rows(0, "rebalance --cancel"))
                .startsWith(
                        "t stays on a, and does not move to d",
                        "t:1 goes on moving",
                        "a is no longer draining");
        assertThat(node.rows(0, "rebalance --cancel --output json").getFirst())
                .endsWith("\"moving\":[\"t:1\"],\"noLongerDraining\":[\"a\"]}");
        assertThat(node.rows(2, "rebalance --cancel --without a").getFirst())
                .contains("takes no --without");
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"--rate, 0", "--rate, fast", "--parallel, 0"})
    void rejectsALimitThatAllowsNoMove(String option, String value) {
        assertThat(node.rows(2, "rebalance %s %s".formatted(option, value)).getFirst())
                .startsWith("proglog: %s is ".formatted(option));
        assertThat(requests).isEmpty();
    }

    // Gives the scripted responses in turn, and then repeats the last one.
    private final class Balancer extends BalancerGrpc.BalancerImplBase {

        @Override
        public void cancel(CancelRequest request, StreamObserver<CancelResponse> call) {
            call.onNext(
                    CancelResponse.newBuilder()
                            .addUndone(FIRST)
                            .addMoving("t:1")
                            .addDrained("a")
                            .build());
            call.onCompleted();
        }

        @Override
        public void rebalance(RebalanceRequest request, StreamObserver<RebalanceResponse> call) {
            requests.add(request);
            if (request.getStep() != Step.STEP_PLAN && losesANode.get()) {
                call.onError(Status.FAILED_PRECONDITION.withDescription("d is down").asException());
            } else {
                call.onNext(responses.get(Math.min(requests.size(), responses.size()) - 1));
                call.onCompleted();
            }
        }
    }
}
