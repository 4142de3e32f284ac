package proglog.kafkatest.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/// The step `clients` has the versions that fit.
final class PatchesTest {

    private static byte[] otherClass() throws IOException {
        try (InputStream code = DropIn.class.getResourceAsStream("DropIn.class")) {
            return code.readAllBytes();
        }
    }

    @Test
    void aBrokerOfAnotherShapeIsRejected() throws IOException {
        byte[] code = otherClass();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedBrokerPatch.ofKraft(code))
                .withMessageContainingAll("afterPropertiesSet", "cluster", "partitionsPerTopic");
    }

    @Test
    void aContainerOfAnotherShapeIsRejected() throws IOException {
        byte[] code = otherClass();

        assertThatIllegalArgumentException().isThrownBy(() -> ContainerPatch.apply(code));
    }

    @Test
    void onlyThePortsOfListenersChange() {
        assertThat(DropIn.onFreePorts("A://:9092 ,B://[::1]:9093,C://h1:1"))
                .isEqualTo("A://:0,B://[::1]:0,C://h1:0");
    }
}
