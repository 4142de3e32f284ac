package proglog.course.grpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.ListLog;
import proglog.course.Log;
import proglog.course.http.LogRules;

/// The logs that stand in for the reader's pass the checks that the reader's own logs pass.
final class FakeLogsTest {

    @Test
    void keepTheRulesOfChapter1() throws Exception {
        for (LogRules rules : List.of(LogRules.RECORDS, LogRules.BATCHES, LogRules.TIMEOUTS)) {
            rules.check(ListLog::new);
            rules.check(WatchedLog::new);
        }
    }

    @Test
    void rejectCallsAfterClose() throws IOException {
        for (Log log : List.of(new ListLog(), new WatchedLog())) {
            log.close();

            assertThatThrownBy(() -> log.append(new byte[1])).hasMessage("the log is closed");
            assertThatThrownBy(() -> log.read(0)).hasMessage("the log is closed");
            assertThatThrownBy(() -> log.await(0, Duration.ZERO)).hasMessage("the log is closed");
        }
    }
}
