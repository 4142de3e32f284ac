package mylog.grpc;

import io.grpc.BindableService;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import proglog.ProducerSequence;
import proglog.course.Log;
import proglog.course.grpc.StreamChecks;

/// Stage streams.
class Stage4cTest extends StreamChecks {

    @Override
    protected BindableService service(Log log, Consumer<ProducerSequence> appends) {
        return new LogService(log) {
            @Override
            protected long append(List<byte[]> values, ProducerSequence sequence)
                    throws IOException {
                appends.accept(sequence);
                return super.append(values, sequence);
            }
        };
    }
}
