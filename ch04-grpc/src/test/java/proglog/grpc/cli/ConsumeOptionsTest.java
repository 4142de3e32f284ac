package proglog.grpc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import proglog.Bytes;
import proglog.InMemoryLog;
import proglog.LogCursor;
import proglog.SettableClock;

/// The options of `consume`, as a command that saves its position uses them.
final class ConsumeOptionsTest {

    private final SettableClock clock = new SettableClock();
    private final InMemoryLog log = new InMemoryLog(clock);

    @BeforeEach
    void appendARecordEachHour() {
        for (String value : List.of("a", "b", "c")) {
            log.append(Bytes.utf8(value));
            clock.advance(Duration.ofHours(1));
        }
    }

    @Test
    void leaveTheStartToTheCallerAndStopAtTheEndByDefault() {
        ConsumeOptions none = options();

        assertThat(none.hasStart()).isFalse();
        assertThat(none.start(log)).isEmpty();
        assertThat(none.follows()).isFalse();
        assertThat(none.count()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"--from=1, 1", "--since=2025-01-01T01:30:00Z, 2", "--tail=1, 2", "--tail=0, 3"})
    void findTheGivenStart(String option, long offset) {
        assertThat(options(option).hasStart()).isTrue();
        assertThat(options(option).start(log)).hasValue(offset);
    }

    @Test
    void tellACallerThatReadsTheRecordsItselfWhatToRead() {
        ConsumeOptions options = options("--tail=5", "--count=2", "--follow");

        assertThat(options.lastRecords()).hasValue(5L);
        assertThat(options.count()).isEqualTo(2);
        assertThat(options.follows()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"2, ab", "3, abc|abc"})
    void letThePositionBeSavedOnlyAfterTheRecordsAreWritten(int count, String seen)
            throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<String> written = new ArrayList<>();

        try (LogCursor cursor = log.follow(0)) {
            options("--count=" + count, "--format=%s")
                    .print(
                            cursor,
                            0,
                            log.offsets(),
                            new BufferedOutputStream(out),
                            () -> written.add(out.toString(StandardCharsets.UTF_8)));
        }

        assertThat(String.join("|", written)).isEqualTo(seen);
    }

    private static ConsumeOptions options(String... words) {
        return CommandLine.populateCommand(new ConsumeOptions(), words);
    }
}
