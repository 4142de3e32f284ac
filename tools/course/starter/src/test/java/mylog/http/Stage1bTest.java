package mylog.http;

import proglog.course.Log;
import proglog.course.http.LockChecks;

class Stage1bTest extends LockChecks {

    @Override
    protected Log newLog() {
        return new MemoryLog();
    }
}
