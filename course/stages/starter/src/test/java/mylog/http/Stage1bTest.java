package mylog.http;

import proglog.course.Log;
import proglog.course.http.LockChecks;

/// Stage lock.
class Stage1bTest extends LockChecks {

    @Override
    protected Log newLog() {
        return new MemoryLog();
    }
}
