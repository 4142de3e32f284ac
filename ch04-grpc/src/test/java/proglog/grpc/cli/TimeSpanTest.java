package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeSpanTest {

    @ParameterizedTest
    @CsvSource({
        "250ms, PT0.25S",
        "1h30m, PT90M",
        "1h 30min, PT90M",
        "1.5 h, PT90M",
        "2 Days, PT48H",
        "1w, PT168H",
        "1m1ms, PT60.001S",
        "PT1H30M, PT90M"
    })
    void readsWhatPeopleType(String text, Duration length) {
        assertThat(TimeSpan.find(text)).hasValue(length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "5",
                "1h30",
                "1h1h",
                "30m1h",
                "1M",
                "1mo",
                "1y",
                "-1h",
                "PT-1H",
                "P1M",
                "1,5h",
                "999999999999999999w"
            })
    void refusesWhatIsUnclearOrTooLong(String text) {
        assertThat(TimeSpan.find(text)).isEmpty();
    }
}
