package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class PassesTest {

    private static final long URGENT = 1_000;

    private final Passes passes = new Passes(Duration.ZERO);
    private final List<Long> looks = new ArrayList<>();
    private final List<String> done = new ArrayList<>();

    private void pass(String name, List<Long> ids) {
        passes.make(ids, id -> id == URGENT, looks::add, () -> done.add(name));
    }

    @Test
    void aPartitionInUsePassesTheOthersAndThoseKeepTheirPlaces() {
        List<Long> many = LongStream.range(0, 3L * Passes.FEW).boxed().toList();

        pass("many", many);
        pass("urgent", List.of(many.getLast(), URGENT));
        assertThat(done).isEmpty();
        pass("none", List.of());

        List<Long> expected = new ArrayList<>(many);
        expected.add(Passes.FEW, URGENT);
        assertThat(looks).isEqualTo(expected);
        assertThat(done).containsExactly("many", "urgent", "none");
        assertThat(passes.areDone()).isTrue();
    }
}
