package proglog.topics.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.topics.v1.CatalogueState;
import proglog.topics.v1.Change;
import proglog.topics.v1.NodeEntry;
import proglog.topics.v1.Registry;
import proglog.topics.v1.Reseed;

final class BrokerIdsTest {

    private static final Registry EMPTY = Registry.getDefaultInstance();

    private static Registry stored(Registry before, String... voters) {
        return BrokerIds.assigned(before, List.of(voters), List.of());
    }

    private static int id(Registry registry, String node) {
        return registry.getNodesOrThrow(node).getBrokerId();
    }

    @Test
    void storesTheIdsThatAnEarlierVersionDerives() {
        List<String> voters = List.of("node-12", "zone-a-1", "zone-b-1", "solo");

        Registry registry = BrokerIds.assigned(EMPTY, voters, List.of());

        assertThat(id(registry, "node-12")).isEqualTo(12);
        assertThat(id(registry, "zone-a-1")).isEqualTo(562_158_658);
        assertThat(voters)
                .allMatch(node -> BrokerIds.of(node, EMPTY, voters) == id(registry, node));
    }

    @Test
    void keepsAnIdWhenANodeThatEndsAlikeJoinsOrLeaves() {
        Registry first = stored(EMPTY, "a-1");
        int announced = BrokerIds.of("b-1", first, List.of("a-1", "b-1"));

        Registry joined = stored(first, "a-1", "b-1");

        assertThat(id(joined, "a-1")).isOne();
        assertThat(id(joined, "b-1")).isEqualTo(announced).isGreaterThanOrEqualTo(1_000_000);
        assertThat(stored(joined, "b-1")).isEqualTo(joined);
    }

    @Test
    void givesNoIdTwice() {
        int hash = BrokerIds.of("solo", EMPTY, List.of());
        Registry taken =
                EMPTY.toBuilder()
                        .putNodes("other", NodeEntry.newBuilder().setBrokerId(hash).build())
                        .build();

        Registry all = BrokerIds.assigned(taken, List.of("solo"), List.of("a-1", "b-1"));

        assertThat(Stream.of("other", "solo", "a-1", "b-1").map(node -> id(all, node)))
                .doesNotHaveDuplicates();
    }

    @Test
    void aRestoreEndsTheDrainingAndKeepsTheIdsUnlessTheNamesAreNew() {
        Registry ids = stored(EMPTY, "a-1", "a-2");
        CatalogueState all =
                CatalogueState.newBuilder()
                        .setRegistry(NodeEntries.draining(ids, List.of("a-2", "a-3")))
                        .build();

        assertThat(reseeded(all, "a-1")).isEqualTo(ids.toBuilder().setRevision(7).build());
        assertThat(reseeded(all, "b-1").getNodesMap()).isEmpty();
    }

    private static Registry reseeded(CatalogueState all, String seed) {
        Change change = Change.newBuilder().setReseed(Reseed.newBuilder().setNode(seed)).build();
        return Catalogue.after(all, change, 7).getRegistry();
    }
}
