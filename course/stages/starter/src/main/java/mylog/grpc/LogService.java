package mylog.grpc;

import java.io.IOException;
import java.util.List;
import mylog.v1.LogGrpc;
import proglog.ProducerSequence;
import proglog.course.Log;

/// Serves a log over gRPC. The lesson is `ch04-grpc/README.md`.
///
/// The superclass is generated from `src/main/proto/log.proto`. After stage `schema` it has a
/// method for each `rpc`, which responds with `UNIMPLEMENTED` until this class overrides it.
public class LogService extends LogGrpc.LogImplBase {

    private final Log log;

    public LogService(Log log) {
        this.log = log;
    }

    // Stage `calls`: override produce, consume and getOffsets.
    // Stage `streams`: override produceStream and consumeStream.

    /// Route every append through this method: chapter 9 overrides it to deduplicate retries.
    protected long append(List<byte[]> values, ProducerSequence sequence) throws IOException {
        return log.append(values);
    }
}
