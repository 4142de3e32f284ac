package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.SettableClock;

final class LogPlaceTest {

    @ParameterizedTest
    @CsvSource({"7, 7", "' 12345 ', 12345", "first, 0", "' next ', 2", "2025-01-01 02:30, 1"})
    void findsAnOffsetAnEndOrATimeInTheGivenZone(String typed, long offset) {
        SettableClock clock = new SettableClock();
        InMemoryLog log = new InMemoryLog(clock);
        log.append(Bytes.utf8("at midnight in UTC"));
        clock.advance(Duration.ofHours(1));
        log.append(Bytes.utf8("an hour later"));

        assertThat(LogPlace.find(typed, log, ZoneOffset.ofHours(2))).isEqualTo(offset);
    }
}
