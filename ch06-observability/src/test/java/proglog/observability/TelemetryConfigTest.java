package proglog.observability;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Invalid values are refused by name.
final class TelemetryConfigTest {

    private static final TelemetryConfig CONFIG = TelemetryConfig.of("proglog", "one");

    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 1.1, Double.NaN})
    void refusesAnInvalidRatio(double ratio) {
        assertThatThrownBy(() -> CONFIG.withSampling(ratio, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("sampledRatio is " + ratio + ", must be from 0 to 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:4317", "grpc://localhost:4317", "http:///v1", "http://a?b"})
    void refusesACollectorItCannotReachByHttp(String address) {
        URI uri = URI.create(address);
        assertThatThrownBy(() -> CONFIG.withOtlp(uri))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("otlp is " + address.replace("?b", "?…"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://otel_collector:4318", "http://otlp.4711-shop:4318"})
    void refusesAHostThatJavaCannotCall(String address) {
        URI uri = URI.create(address);
        assertThatThrownBy(() -> CONFIG.withOtlp(uri))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("otlp is " + address + ", must be an address that Java's");
    }

    @Test
    void refusesEmptyNamesAndIntervals() {
        assertThatThrownBy(() -> TelemetryConfig.of("", "one")).hasMessageStartingWith("service");
        assertThatThrownBy(() -> TelemetryConfig.of("a", " ")).hasMessageStartingWith("instance");
        assertThatThrownBy(() -> CONFIG.withExportEvery(Duration.ZERO))
                .hasMessageStartingWith("exportEvery");
    }
}
