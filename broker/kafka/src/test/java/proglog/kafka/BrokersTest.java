package proglog.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import proglog.named.Topics.Broker;

final class BrokersTest {

    private static Brokers of(int up, String... names) {
        return new Brokers(
                IntStream.range(0, names.length)
                        .mapToObj(i -> new Broker(names[i], "host:1" + i, i < up))
                        .toList());
    }

    @Test
    void numbersNodesByTheirNamesWhereThatIsUnique() {
        Brokers brokers = of(4, "node-12", "east-1", "west-1", "solo");

        assertThat(brokers.id("node-12")).isEqualTo(12);
        assertThat(Stream.of("east-1", "west-1", "solo").map(brokers::id))
                .doesNotHaveDuplicates()
                .allMatch(id -> id >= 1_000_000);
    }

    @Test
    void listsANodeThatSeemsDownOnlyIfMostDo() {
        assertThat(of(2, "a", "b", "c").listed()).hasSize(2);
        assertThat(of(1, "a", "b", "c").listed()).hasSize(3);
    }
}
