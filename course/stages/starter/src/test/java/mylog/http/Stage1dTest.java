package mylog.http;

import proglog.course.Log;
import proglog.course.http.WaitChecks;

/// Stage waiting.
class Stage1dTest extends WaitChecks {

    @Override
    protected Log newLog() {
        return new MemoryLog();
    }
}
