package mylog.grpc;

import io.grpc.BindableService;
import proglog.course.Log;
import proglog.course.grpc.FlowChecks;

/// Stage back-pressure.
class Stage4dTest extends FlowChecks {

    @Override
    protected BindableService service(Log log) {
        return new LogService(log);
    }
}
