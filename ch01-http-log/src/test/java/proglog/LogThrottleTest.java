package proglog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogThrottleTest {

    private final List<String> lines = new ArrayList<>();
    private final LogThrottle throttle = new LogThrottle(lines::add);

    @Test
    void passesThreeLinesOfAKindAndSaysSo() {
        for (int i = 0; i < 5; i++) {
            throttle.log("a", () -> "bad");
        }

        assertThat(lines)
                .containsExactly(
                        "bad", "bad", "bad (similar messages are suppressed for up to 10 s)");
    }

    @Test
    void passesAHundredKinds() {
        for (int i = 0; i < 101; i++) {
            throttle.log("kind " + i, () -> "first");
        }
        throttle.log("kind 0", () -> "second");

        assertThat(lines).hasSize(101).endsWith("first", "second");
    }
}
