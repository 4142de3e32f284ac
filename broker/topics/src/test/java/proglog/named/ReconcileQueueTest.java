package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ReconcileQueueTest {

    private static final long URGENT = 1_000;

    private final ReconcileQueue queue = new ReconcileQueue(Duration.ZERO);
    private final List<Long> looks = new ArrayList<>();
    private final List<String> done = new ArrayList<>();

    private void pass(String name, List<Long> ids) {
        queue.runPass(ids, id -> id == URGENT, looks::add, () -> done.add(name));
    }

    @Test
    void aPartitionInUsePassesTheOthersAndThoseKeepTheirPlaces() {
        List<Long> many = LongStream.range(0, 3L * ReconcileQueue.FEW).boxed().toList();

        pass("many", many);
        pass("urgent", List.of(many.getLast(), URGENT));
        assertThat(done).isEmpty();
        pass("none", List.of());

        List<Long> expected = new ArrayList<>(many);
        expected.add(ReconcileQueue.FEW, URGENT);
        assertThat(looks).isEqualTo(expected);
        assertThat(done).containsExactly("many", "urgent", "none");
        assertThat(queue.isEmpty()).isTrue();
    }
}
