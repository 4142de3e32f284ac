package proglog.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LaneTest {

    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final List<String> order = new CopyOnWriteArrayList<>();

    @AfterEach
    void endTheFirstStep() {
        first.complete(null);
    }

    private void add(Lane lane, Urgency urgency, String name) {
        var _ = lane.add(() -> urgency, () -> order.add(name));
    }

    @Test
    void finishesOneStepBeforeTheMostUrgentBegins() {
        Lane lane = new Lane("test", 1, Duration.ofDays(1));
        var _ = lane.add(() -> Urgency.NONE, first::join);
        AtomicReference<Urgency> changing = new AtomicReference<>(Urgency.NONE);
        add(lane, Urgency.NONE, "idle");
        add(lane, Urgency.BEGUN, "begun");
        var _ = lane.add(changing::get, () -> order.add("asked for meanwhile"));
        add(lane, Urgency.IN_USE, "in use");
        add(lane, Urgency.NONE, "idle, too");
        changing.set(Urgency.ASKED);
        assertThat(lane.isCrowded()).isTrue();
        assertThat(order).isEmpty();

        first.complete(null);

        ScriptedNode.await(lane::isIdle);
        assertThat(order)
                .containsExactly("in use", "asked for meanwhile", "begun", "idle", "idle, too");
    }

    @Test
    void aHeldLaneBeginsItsStepsOnlyAfterItsRelease() {
        Lane lane = new Lane("test", 1, Duration.ofDays(1));
        Runnable release = lane.hold();
        add(lane, Urgency.NONE, "idle");
        add(lane, Urgency.IN_USE, "in use");

        release.run();

        ScriptedNode.await(lane::isIdle);
        assertThat(order).containsExactly("in use", "idle");
    }

    @Test
    void aStepThatHangsStopsNoOther() {
        Lane lane = new Lane("test", 1, Duration.ofMillis(20));
        var _ = lane.add(() -> Urgency.NONE, first::join);
        add(lane, Urgency.NONE, "second");

        ScriptedNode.await(() -> {
            lane.advance();
            return !order.isEmpty();
        });

        assertThat(lane.isIdle()).isFalse();
    }
}
