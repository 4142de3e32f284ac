package proglog.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.SettableClock;
import proglog.grpc.ShownRecord;
import proglog.http.Request;

/// What the page finds in a log of ten records, one an hour: `r0` at midnight to `r9` at 09:00.
final class RecordSearchTest {

    private final SettableClock clock = new SettableClock();
    private final InMemoryLog log = new InMemoryLog(clock);
    private final RecordSearch search = new RecordSearch(log, ShownRecord::of);

    @BeforeEach
    void append() {
        for (int i = 0; i < 10; i++) {
            var _ = log.append(Bytes.utf8("r" + i));
            clock.advance(Duration.ofHours(1));
        }
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            textBlock =
                    """
                    first,            -,                -,  3,  r0 r1 r2,    3
                    8,                -,                -,  9,  r8 r9,       10
                    next,             -,                -,  9,  '',          10
                    2,                4,                -,  9,  r2 r3,       4
                    4,                2,                -,  9,  '',          4
                    first,            -,                7,  9,  r7,          10
                    first,            -,                r,  2,  r0 r1,       2
                    first,            5,                r9, 9,  '',          5
                    2025-01-01 07:30, -,                -,  9,  r8 r9,       10
                    2025-01-01 07:00, 2025-01-01 08:00, -,  9,  r7,          8
                    2025-01-02,       -,                -,  9,  '',          10
                    """)
    void findsRecords(
            String from, String before, String contains, int count, String values, long end) {
        Map<String, String> query = new HashMap<>();
        query.put("from", from);
        query.put("before", before);
        query.put("contains", contains);
        query.put("count", String.valueOf(count));
        query.values().removeIf(value -> value == null);

        RecordSearch.Found found = search.find(query(query));

        assertThat(found.records().stream().map(LogRecord::value).map(Bytes::toUtf8))
                .containsExactlyElementsOf(
                        values.isEmpty() ? List.of() : List.of(values.split(" ")));
        assertThat(found.end()).isEqualTo(end);
    }

    @Test
    void readsTimesInTheZoneOfThePage() {
        Map<String, String> query =
                Map.of("from", "2025-01-01 08:00", "zone", "Europe/Paris", "count", "1");

        assertThat(search.find(query(query)).records()).extracting(LogRecord::offset).contains(7L);
    }

    @Test
    void refusesAnOffsetThatIsNotThere() {
        assertThatThrownBy(() -> search.find(query(Map.of("from", "10", "count", "1"))))
                .isInstanceOf(OffsetOutOfRangeException.class);
    }

    private static RecordQuery query(Map<String, String> parameters) {
        Map<String, List<String>> all = new HashMap<>(Map.of("zone", List.of("UTC")));
        parameters.forEach((name, value) -> all.put(name, List.of(value)));
        return RecordQuery.of(new Request("GET", "/console/records", all, Bytes.EMPTY));
    }
}
