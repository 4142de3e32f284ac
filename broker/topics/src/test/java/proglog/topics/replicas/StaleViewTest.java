package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.PeerNetwork;
import proglog.loadbalance.Message;
import proglog.topics.catalogue.Assignments;
import proglog.topics.catalogue.BrokerIds;
import proglog.topics.cluster.NodeStatuses;
import proglog.topics.cluster.RegistryEditor;
import proglog.topics.cluster.RegistrySpread;
import proglog.topics.decisions.Agenda;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.PartitionEntry;
import proglog.topics.v1.ReplicaEntry;
import proglog.topics.v1.ReplicaEntry.Phase;
import proglog.topics.v1.ReplicaReport;
import proglog.topics.v1.ReportRequest;

/// A node neither acts on nor reports what has changed since its core's last poll.
@Tag("seconds")
final class StaleViewTest {

    @AutoClose private static PeerNetwork network;

    @TempDir private Path directory;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @Test
    void removesNoVoterOnceTheRemainingOneHasStalled() {
        ScriptedNode node = new ScriptedNode(network, directory, "a");
        PartitionEntry partition = node.create(1, "a");
        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            ReplicaReport healthy = awaitLeader(running).report(false);
            node.reports(partition, healthy);
            AtomicBoolean hasStalled = new AtomicBoolean();
            node.atNextBarrier(() -> { // the removal begins with it
                node.reports(partition, healthy.toBuilder().setProblem("it stalls").build());
                ScriptedNode.await(() ->
                        !node.context
                                .reports()
                                .replicas(partition)
                                .report("a")
                                .getProblem()
                                .isEmpty());
                hasStalled.set(true);
            });

            addLeaving(node, partition, "voter", Phase.PHASE_VOTER);
            ScriptedNode.await(hasStalled::get);
            // This removal needs no majority, and follows the other one.
            addLeaving(node, partition, "withdrawn", Phase.PHASE_JOINING);
            ScriptedNode.await(() -> !nodes(node, partition).contains("withdrawn"));

            assertThat(nodes(node, partition)).containsExactly("a", "voter");
            node.reports(partition, healthy);
            ScriptedNode.await(() -> nodes(node, partition).equals(List.of("a")));
        }
    }

    private static void addLeaving(
            ScriptedNode node, PartitionEntry partition, String on, Phase phase) {
        var replica = ReplicaEntry.newBuilder().setNode(on).setPhase(phase).setIsLeaving(true);
        node.change(partition, now -> now.toBuilder().addReplicas(replica).build());
    }

    private static List<String> nodes(ScriptedNode node, PartitionEntry partition) {
        return List.copyOf(Assignments.nodes(node.current(partition)));
    }

    @Test
    void replacesNoReplicaOfANodeThatHasReturned() {
        ScriptedNode node = new ScriptedNode(network, directory);
        PartitionEntry partition = node.create(1, "b", "returns");
        node.peerLeads(partition, true);
        ScriptedNode.await(() -> node.context.reports().leader(partition).isPresent());
        node.atNextBarrier(() -> {
            node.joins("returns");
            node.context.reports().poll();
        });

        assertThatThrownBy(() -> new Reassignments(node.context).replace(Set.of("returns")))
                .hasMessage("no replica can be replaced now");

        assertThat(node.current(partition)).isEqualTo(partition);
    }

    @Test
    void reportsAWokenReplicaBeforeTheCorePollsIt() {
        ScriptedNode node = new ScriptedNode(network, directory, "a");
        PartitionEntry partition = node.create(1, "a");
        var detailed = ReportRequest.newBuilder().setIsDetailed(true).build();
        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            Replica replica = awaitLeader(running);
            ScriptedNode.await(() -> {
                node.reports(partition, replica.report(false));
                return running.reconciler().awake().isEmpty();
            });
            running.thread().close(); // as if the core were busy with other replicas
            assertThat(
                            running.reconciler()
                                    .report(detailed)
                                    .getReplicasOrThrow(replica.group())
                                    .getNext())
                    .isZero();

            var _ = replica.log().append(Message.of("value").toEnvelope());

            ScriptedNode.await(() ->
                    running.reconciler()
                                    .report(detailed)
                                    .getReplicasOrThrow(replica.group())
                                    .getNext()
                            == 1);
        }
    }

    private static Replica awaitLeader(ScriptedNode.Running running) {
        ScriptedNode.await(() ->
                running.reconciler().awake().stream()
                        .anyMatch(one -> one.report(false).getLeads()));
        return running.reconciler().replicas().getFirst();
    }

    @Test
    void anIdleNodeKeepsTheIdOfABrokerThatItHasNeverPolled() throws ReflectiveOperationException {
        ScriptedNode node = new ScriptedNode(network, directory);
        node.reports(PartitionEntry.getDefaultInstance(), ReplicaReport.getDefaultInstance());
        ScriptedNode.await(() -> node.context.reports().of("b").isPresent());
        RegistryEditor registry = node.context.registry();
        var _ =
                registry.edit(
                        before -> BrokerIds.assigned(before, List.of("b", "c"), List.of()),
                        Deadline.never());
        try (ScriptedNode.Running running = node.start(Duration.ZERO)) {
            ScriptedNode.await(running.reconciler()::isCurrent);
            node.joins("c");
            lastHeard(node).put("c", System.nanoTime() - 2 * RegistrySpread.GONE.toNanos());

            boolean isDropped =
                    Deadline.after(Agenda.PERIOD.multipliedBy(3))
                            .poll(
                                    Duration.ofMillis(10),
                                    () -> {
                                        node.link.wakeUp();
                                        return !registry.known().containsNodes("c");
                                    });

            assertThat(isDropped).isFalse();
        }
    }

    // The node's clock cannot be set.
    @SuppressWarnings("unchecked") // the field has that type
    private static Map<String, Long> lastHeard(ScriptedNode node)
            throws ReflectiveOperationException {
        Field field = NodeStatuses.class.getDeclaredField("heardNanos");
        field.setAccessible(true);
        return (Map<String, Long>) field.get(node.context.reports());
    }
}
