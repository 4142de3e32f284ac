package proglog.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.junit.jupiter.api.Test;

final class ClientPatternTest {

    @Test
    void matchesWholeNames() {
        ClientPattern pattern = ClientPattern.compile("orders-[0-9a-f]{8}(-[0-9a-f]{4}){3}");

        assertThat(pattern.matches("orders-01234567-89ab-cdef-0123")).isTrue();
        assertThat(pattern.matches("old-orders-01234567-89ab-cdef-0123")).isFalse();
    }

    @Test
    void saysWhatIsWrongWithAPattern() {
        assertThatThrownBy(() -> ClientPattern.compile("orders-("))
                .isInstanceOf(InvalidRegularExpression.class)
                .hasMessageContaining("missing closing )");
    }

    @Test
    void rejectsAPatternThatIsTooLargeOnceItsRepetitionsAreWrittenOut() {
        for (String pattern :
                List.of(
                        "(a{200}){200}",
                        "((a{1,40}){1,40}){40,}",
                        "a{200}\\Q\\E{200}",
                        "a".repeat(20_001))) {
            assertThatThrownBy(() -> ClientPattern.compile(pattern))
                    .isInstanceOf(InvalidRegularExpression.class)
                    .hasMessageContaining("simplify");
        }
    }
}
