package proglog.kafka.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.topics.MetadataCache.Broker;

final class BrokersTest {

    private static Brokers of(int up, String... names) {
        return new Brokers(
                IntStream.range(0, names.length)
                        .mapToObj(i -> new Broker(names[i], "host:1" + i, i < up, "", i, List.of()))
                        .toList(),
                List.of(names)::indexOf);
    }

    @Test
    void takesTheIdsOfTheClusterAlsoForANodeThatIsNoVoter() {
        Brokers brokers =
                new Brokers(
                        List.of(new Broker("node-12", "host:1", true, "", 7, List.of())), _ -> 9);

        assertThat(Stream.of("node-12", "node-3").map(brokers::id)).containsExactly(7, 9);
    }

    @Test
    void listsANodeThatSeemsDownOnlyIfMostDo() {
        assertThat(of(2, "a", "b", "c").listed()).hasSize(2);
        assertThat(of(1, "a", "b", "c").listed()).hasSize(3);
    }
}
