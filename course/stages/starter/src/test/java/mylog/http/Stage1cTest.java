package mylog.http;

import com.sun.net.httpserver.HttpHandler;
import proglog.course.Log;
import proglog.course.http.HttpChecks;

/// Stage http.
class Stage1cTest extends HttpChecks {

    @Override
    protected Log newLog() {
        return new MemoryLog();
    }

    @Override
    protected HttpHandler handler(Log log) {
        return new LogHandler(log);
    }
}
