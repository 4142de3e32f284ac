package mylog.security;

import io.grpc.ServerInterceptor;
import proglog.course.security.AccessListChecks;

/// Stage acl.
final class Stage5cTest extends AccessListChecks {

    @Override
    protected ServerInterceptor parse(String text) {
        return AccessList.parse(text);
    }
}
