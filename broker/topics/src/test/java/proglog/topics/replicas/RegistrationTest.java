package proglog.topics.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.Deadline;
import proglog.consensus.PeerNetwork;
import proglog.topics.catalogue.BrokerIds;
import proglog.topics.catalogue.NodeEntries;
import proglog.topics.partition.LoneReplica;
import proglog.topics.v1.Registry;

/// The node `a` registers the only voter, `b`.
final class RegistrationTest {

    @AutoClose private static PeerNetwork network;

    private ScriptedNode node;
    private Registration registration;

    @BeforeAll
    static void listen(@TempDir Path certificates) throws IOException {
        network = LoneReplica.network(certificates);
    }

    @BeforeEach
    void create(@TempDir Path directory) {
        node = new ScriptedNode(network, directory);
        node.peerLeads(node.create(1, "b"), true);
        registration = new Registration(node.context, Duration.ZERO);
    }

    private Registry lookUntil(Predicate<Registry> condition) {
        ScriptedNode.await(() -> {
            if (registration.isDue()) {
                registration.register();
            }
            return condition.test(node.context.registry().known());
        });
        return node.context.registry().known();
    }

    @Test
    void hidesANewBrokerOnceIdsAreStored() {
        assertThat(registration.isAnnounced("new")).isTrue();
        node.context.kafkaAddress().set("host:1");

        assertThat(lookUntil(BrokerIds::areStored).getNodesMap()).containsOnlyKeys("b");

        assertThat(registration.isAnnounced("b")).isTrue();
        assertThat(registration.isAnnounced("new")).isFalse();
        assertThat(registration.awaitId(Deadline.after(Duration.ZERO))).as("a has none").isFalse();
    }

    @Test
    void givesEachBrokerASlotOfItsOwnForTheIdsOfProducers() {
        node.context.kafkaAddress().set("host:1");
        Registry first = lookUntil(BrokerIds::areStored);
        assertThat(first.getNodesOrThrow("b").hasProducerSlot()).isTrue();

        List<String> voters = List.of("new", "b");
        Registry registry =
                ProducerIds.withSlots(BrokerIds.assigned(first, voters, List.of()), voters);

        // Whichever place a node believes to have among the voters, the time and its slot decide.
        assertThat(List.of("b", "new"))
                .map(name -> new ProducerIds().next(name, registry, List.of(name), 5) >> 17)
                .containsExactly(5L * 16, 5L * 16 + 1);
    }

    @Test
    void storesADrainingFromMemoryButNoIdWithoutKafkasPort() {
        registration = new Registration(node.context);
        node.context.isDraining().set(true);

        Registry registry = lookUntil(now -> NodeEntries.isDraining(now, "a"));

        assertThat(BrokerIds.areStored(registry)).isFalse();
        ScriptedNode.await(() -> !node.context.isDraining().get());
    }

    @Test
    void dropsTheEntryOfANodeThatIsGoneUnlessItHasAReplica() {
        List<String> others = List.of("holder", "gone");
        var _ =
                node.context
                        .registry()
                        .edit(
                                before -> BrokerIds.assigned(before, List.of("b"), others),
                                Deadline.never());
        var _ = node.create(2, "b", "holder");

        assertThat(lookUntil(now -> !now.containsNodes("gone")).getNodesMap())
                .containsOnlyKeys("b", "holder");
    }
}
