package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PastTimeTest {

    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2026-11-20T09:30:00+01:00[Europe/Paris]");

    @ParameterizedTest
    @CsvSource({
        "10m, 2026-11-20T08:20:00Z",
        "90s, 2026-11-20T08:28:30Z",
        "2h, 2026-11-20T06:30:00Z",
        "3d, 2026-11-17T08:30:00Z",
        "1w, 2026-11-13T08:30:00Z",
        "999999999w, 1970-01-01T00:00:00Z",
        "08:15, 2026-11-20T07:15:00Z",
        "23:00, 2026-11-19T22:00:00Z",
        "2026-11-20, 2026-11-19T23:00:00Z",
        "2026-11-20 08:15, 2026-11-20T07:15:00Z",
        "2026-11-20T08:15:30.5, 2026-11-20T07:15:30.5Z",
        "2026-11-20T08:15:30Z, 2026-11-20T08:15:30Z",
        "2026-11-20t08:15:30z, 2026-11-20T08:15:30Z",
        "2026-11-20 08:15 +05:30, 2026-11-20T02:45:00Z",
        "8:15, 2026-11-20T07:15:00Z",
        "23:00 -10:00, 2026-11-19T09:00:00Z",
        "now, 2026-11-20T08:30:00Z",
        "Today, 2026-11-19T23:00:00Z",
        "yesterday, 2026-11-18T23:00:00Z",
        "1h30m, 2026-11-20T07:00:00Z",
        "10 minutes ago, 2026-11-20T08:20:00Z",
        "2026-11-20 08:15:30 +0530, 2026-11-20T02:45:30Z",
        "2026-11-20 08:15:30.123456+02, 2026-11-20T06:15:30.123456Z",
        "1795163400123, 2026-11-20T08:30:00.123Z",
        "1795163400, 2026-11-20T08:30:00Z",
        "@1795163400, 2026-11-20T08:30:00Z"
    })
    void readsWhatPeopleType(String text, Instant time) {
        assertThat(PastTime.find(text, NOW)).hasValue(time);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10",
                "10x",
                "soon",
                "2026-13-01",
                "2026-11-20 25:00",
                "Z",
                "2026-02-30",
                "2026-04-31 08:00",
                "2026-03-29 02:30",
                "2026-11-20-08:30",
                "01/02/2026",
                "8:15 PM",
                "2026-11-20 8",
                "8:15 +01:00+02",
                "8:60",
                "2026112008",
                "-10m",
                "999999999999999999d"
            })
    void knowsWhatIsNoTime(String text) {
        assertThat(PastTime.find(text, NOW)).isEmpty();
    }

    @Test
    void saysWhatATimeLooksLike() {
        assertThatThrownBy(() -> PastTime.parse("soon"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'soon' is not a time such as 10m, 2h");
    }
}
