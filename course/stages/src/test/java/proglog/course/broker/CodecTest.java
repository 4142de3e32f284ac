package proglog.course.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CodecTest {

    private record Mixed(
            int small,
            long large,
            Optional<Outcome> outcome,
            Map<Item, Set<String>> map,
            @Nullable String nothing) {}

    private record Sorted(SortedSet<String> names) {}

    private final Codec codec = new Codec(getClass().getClassLoader());

    @Test
    void copiesEveryKindThatTheLessonNames() {
        Object value =
                List.of(
                        true,
                        Bank.LAYOUT,
                        new Mixed(
                                -1,
                                1L << 40,
                                Optional.of(Outcome.FENCED),
                                Map.of(new Item("", "Zoë"), Set.of("a", "b")),
                                null));

        assertThat(codec.decode(codec.encode(value), Object.class))
                .isEqualTo(value)
                .isNotSameAs(value);
    }

    @Test
    void namesATypeThatCannotTravel() {
        assertThatThrownBy(() -> codec.encode(List.of(new byte[1])))
                .hasMessageContaining("byte[], which cannot travel");
        assertThatThrownBy(() -> codec.encode(new Sorted(new TreeSet<>())))
                .hasMessageContaining("declared as java.util.SortedSet");
        assertThatThrownBy(() -> codec.encode(Duration.ZERO)).hasMessageContaining("Duration");
    }
}
