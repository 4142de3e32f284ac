package proglog.cli.node;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import proglog.agent.Configuration;

final class KafkaImageTest {

    private static void serve(String variables) {
        Map<String, String> environment =
                Arrays.stream(variables.split(" "))
                        .collect(Collectors.toMap(name -> name, _ -> "a"));
        KafkaImage.rejectForServe(Configuration.withoutFile(Map.of(), environment), environment);
    }

    @Test
    void pointsAContainerWithOnlyKafkasVariablesToDev() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> serve("PROGLOG_CONTAINER KAFKA_NODE_ID HOSTNAME"))
                .withMessageContaining("command: dev");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_NODE_ID",
                "PROGLOG_CONTAINER",
                "PROGLOG_CONTAINER KAFKA_PORT PROGLOG_NODE_NAME"
            })
    void leavesOtherNodesAlone(String variables) {
        assertThatNoException().isThrownBy(() -> serve(variables));
    }
}
