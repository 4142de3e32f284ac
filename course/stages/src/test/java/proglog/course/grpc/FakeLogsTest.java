package proglog.course.grpc;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.ListLog;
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
}
