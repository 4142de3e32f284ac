package mylog.grpc;

import io.grpc.BindableService;
import proglog.course.Log;
import proglog.course.grpc.ProtoChecks;

/// Stage schema.
class Stage4aTest extends ProtoChecks {

    @Override
    protected BindableService service(Log log) {
        return new LogService(log);
    }
}
