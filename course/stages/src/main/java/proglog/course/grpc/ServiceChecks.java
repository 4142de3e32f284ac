package proglog.course.grpc;

import io.grpc.BindableService;
import java.io.IOException;
import java.util.function.Consumer;
import proglog.ProducerSequence;
import proglog.course.Log;

/// What the checks of calls and of streams share. [CallChecks] and [StreamChecks] extend it.
abstract class ServiceChecks {

    /// The reader's service for `log`, which tells `appends` of each append.
    protected abstract BindableService service(Log log, Consumer<ProducerSequence> appends);

    Scene start() throws IOException {
        return Scene.start(this::service);
    }
}
