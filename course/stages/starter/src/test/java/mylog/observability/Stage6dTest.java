package mylog.observability;

import io.grpc.ServerInterceptor;
import java.time.InstantSource;
import java.util.function.Consumer;
import proglog.course.observability.ServerLogChecks;

/// Stage server-log.
final class Stage6dTest extends ServerLogChecks {

    @Override
    protected ServerInterceptor logger(Consumer<String> out, InstantSource clock) {
        return new CallLogger(out, clock);
    }
}
