package proglog.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

/// The value of `--election-timeout`.
final class TimeoutConverterTest {

    private final TimeoutConverter converter = new TimeoutConverter();

    @ParameterizedTest
    @CsvSource({"300, 300", "300ms, 300", "2s, 2000", "5m, 300000"})
    void readsATimeWithOrWithoutItsUnit(String text, long millis) {
        assertThat(converter.convert(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "999999999999999999d"})
    void refusesWhatIsNoTime(String text) {
        assertThatThrownBy(() -> converter.convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessage("'%s' is not a duration, such as 300ms or 1s", text);
    }
}
