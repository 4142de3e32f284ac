package proglog.exam;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FaultTest {

    @Test
    void aSeedRepeatsItsSchedule() {
        assertThat(Fault.schedule(7, 2))
                .isEqualTo(Fault.schedule(7, 2))
                .isNotEqualTo(Fault.schedule(8, 2));
    }

    @Test
    void evenOneRoundHasEveryKind() {
        assertThat(Fault.schedule(7, 1))
                .extracting(Fault::kind)
                .containsExactlyInAnyOrder(Fault.Kind.values());
    }
}
