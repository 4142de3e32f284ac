package proglog.consensus.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskCallsTest {

    private final DiskCalls calls = new DiskCalls();

    @Test
    void callsThatReturnHideNoneThatHangs() {
        List<Boolean> looks =
                calls.make(() ->
                        List.of(
                                calls.standsStill(),
                                calls.make(calls::standsStill),
                                calls.make(calls::standsStill)));

        assertThat(looks).containsExactly(false, true, true);
        assertThat(calls.standsStill()).isFalse();
    }

    @Test
    void aDiskThatIsBusyAtEachLookDoesNotStandStill() {
        for (int look = 0; look < 4; look++) {
            assertThat(calls.make(calls::standsStill)).isFalse();
        }
    }
}
