package proglog.consensus.jraft.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import proglog.Background;

final class ProposalGateTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final List<String> proposed = new CopyOnWriteArrayList<>();

    @Test
    void aProposalNeverOvertakesAHeldOneOfItsGroup() {
        List<Runnable> work = new ArrayList<>();
        ProposalGate gate = new ProposalGate(work::add);
        ProposalGate.Line line = gate.line();
        Runnable release = gate.hold(LONG);
        line.pass(() -> proposed.add("marker"));
        release.run();

        line.pass(() -> proposed.add("batch"));
        gate.line().pass(() -> proposed.add("of another group"));
        work.forEach(Runnable::run);
        line.pass(() -> proposed.add("later"));

        assertThat(proposed).containsExactly("of another group", "marker", "batch", "later");
        assertThat(line.isHolding()).isFalse();
    }

    @Test
    void opensWhenTheLastHoldEnds() {
        ProposalGate gate = new ProposalGate(Runnable::run);
        Runnable first = gate.hold(LONG);
        Runnable second = gate.hold(LONG);
        gate.line().pass(() -> proposed.add("held"));

        first.run();
        first.run();
        assertThat(proposed).isEmpty();

        second.run();
        assertThat(proposed).containsExactly("held");
    }

    @Test
    void aSecondHoldDoesNotProlongTheFirst() {
        ProposalGate gate = new ProposalGate(Runnable::run);
        ProposalGate.Line line = gate.line();
        var _ = gate.hold(Duration.ofMillis(200));
        line.pass(() -> proposed.add("held"));
        var _ = gate.hold(LONG);

        Background.until(() -> !proposed.isEmpty());
        assertThat(proposed).containsExactly("held");
    }

    @Test
    void anAbandonedHoldEndsAtItsLimit() {
        ProposalGate gate = new ProposalGate(Runnable::run);
        var _ = gate.hold(Duration.ofMillis(20));
        gate.line().pass(() -> proposed.add("held"));

        Background.until(() -> !proposed.isEmpty());
        assertThat(proposed).containsExactly("held");
    }
}
