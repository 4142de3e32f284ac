package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;

/// Calls the reader's servers as Proglog's own client would, without the reader's client.
record DirectCalls(ScriptedCluster cluster) {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// Makes a call that may fail.
    <A> A attempt(String server, Function<LogGrpc.LogBlockingStub, A> call) {
        var channel = cluster.connect(ScriptedCluster.address(server));
        try {
            return call.apply(LogGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT));
        } finally {
            channel.shutdownNow();
        }
    }

    /// Makes a call that must succeed.
    <A> A call(String server, String advice, Function<LogGrpc.LogBlockingStub, A> call) {
        try {
            return attempt(server, call);
        } catch (StatusRuntimeException failure) {
            throw cluster.story("A call failed with " + failure.getMessage(), advice, failure);
        }
    }

    /// Appends `values` at `server`, and returns the offset of its answer.
    long produce(String server, long producer, long sequence, String... values) {
        var request = ProduceRequest.newBuilder().setProducerId(producer).setSequence(sequence);
        List.of(values).forEach(value -> request.addValues(ByteString.copyFromUtf8(value)));
        if (producer != 0) {
            cluster.step(
                    "producer %s sends %s with sequence %s"
                            .formatted(producer, List.of(values), sequence));
        }
        String advice = "This server leads. Does its state machine read the command as written?";
        return call(server, advice, stub -> stub.produce(request.build())).getOffset();
    }
}
