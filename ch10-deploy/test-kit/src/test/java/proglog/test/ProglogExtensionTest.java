package proglog.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import proglog.loadbalance.Message;
import proglog.loadbalance.Proglog;

@Tag("seconds")
final class ProglogExtensionTest {

    @RegisterExtension
    static final ProglogExtension EXTENSION = new ProglogExtension(Map.of("max-log-copies", "2"));

    @BeforeAll
    static void createALogForAll(Proglog proglog) {
        proglog.logs().create("prices").append(Message.of("pen: 2"));
    }

    @RepeatedTest(2)
    void eachTestBeginsWithoutTheLogsOfOthers(Proglog proglog) {
        assertThat(proglog.logs().create("orders").append(Message.of("pen"))).isZero();
    }

    @Test
    void theNodeHasTheGivenSettings(ProglogNode node) {
        try (Proglog proglog = node.connect()) {
            proglog.logs().create("second");

            assertThatIllegalStateException().isThrownBy(() -> proglog.logs().create("third"));
        }
    }

    @Test
    void refusesAnUnknownSetting() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProglogNode.start(Map.of("max-log-copy", "1")))
                .withMessageContaining("only [max-log-copies");
    }

    @Nested
    final class Inner {

        @Test
        void sharesTheNodeAndTheLogsOfItsClass(Proglog proglog) {
            assertThat(proglog.log("prices").read(0).message()).isEqualTo(Message.of("pen: 2"));
        }
    }
}
