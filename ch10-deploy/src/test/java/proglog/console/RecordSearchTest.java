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
import proglog.Consistency;
import proglog.InMemoryLog;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.SettableClock;
import proglog.grpc.cli.ShownRecord;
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

        RecordSearch.Found found = Searches.complete(() -> search.find(query(query)));

        assertThat(found.records().stream().map(LogRecord::value).map(Bytes::toUtf8))
                .containsExactlyElementsOf(
                        values.isEmpty() ? List.of() : List.of(values.split(" ")));
        assertThat(found.end()).isEqualTo(end);
    }

    @Test
    void readsTimesInTheZoneOfThePage() {
        Map<String, String> query =
                Map.of("from", "2025-01-01 08:00", "zone", "Europe/Paris", "count", "1");

        assertThat(Searches.complete(() -> search.find(query(query))).records())
                .extracting(LogRecord::offset)
                .contains(7L);
    }

    @Test
    void refusesAnOffsetThatIsNotThere() {
        assertThatThrownBy(() -> search.find(query(Map.of("from", "10", "count", "1"))))
                .isInstanceOf(OffsetOutOfRangeException.class);
    }

    @Test
    void aPageOfNoRecordsMayBeginAtTheEnd() {
        assertThat(search.find(query(Map.of("from", "10", "count", "0"))).end()).isEqualTo(10);
    }

    @Test
    void aPageEndsAtEightMebibytes() {
        RecordSearch large = new RecordSearch(new ScriptedLog().fill(3, 4 << 20), ShownRecord::of);
        RecordQuery all = query(Map.of("from", "0", "count", "3"));

        assertThat(Searches.complete(() -> large.find(all)).end()).isEqualTo(2);
    }

    @Test
    void onlyAFreshSearchAsksTheLeader() {
        ScriptedLog replica = new ScriptedLog().fill(1, 0);
        RecordSearch ofReplica = new RecordSearch(replica, ShownRecord::of);

        ofReplica.find(query(Map.of("from", "0", "count", "1")));
        assertThat(replica.reads).isEmpty();
        ofReplica.find(query(Map.of("from", "0", "count", "1", "fresh", "true")));
        assertThat(replica.reads).containsExactly(Consistency.LINEARIZABLE);
    }

    private static RecordQuery query(Map<String, String> parameters) {
        Map<String, List<String>> all = new HashMap<>(Map.of("zone", List.of("UTC")));
        parameters.forEach((name, value) -> all.put(name, List.of(value)));
        return RecordQuery.of(new Request("GET", "/console/records", all, Bytes.EMPTY));
    }
}
