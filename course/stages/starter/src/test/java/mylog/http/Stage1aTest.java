package mylog.http;

import proglog.course.Log;
import proglog.course.http.ListChecks;

/// Stage list.
class Stage1aTest extends ListChecks {

    @Override
    protected Log newLog() {
        return new MemoryLog();
    }
}
