package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import proglog.ProducerSequence;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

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

    /// Appends a record for each of `ids` on one stream, as Proglog's producer does, and returns
    /// the offsets of the responses.
    List<Long> stream(String server, List<ProducerSequence> ids) {
        ids.forEach(one -> cluster.repeats(one.producer(), one.sequence()));
        var channel = cluster.connect(ScriptedCluster.address(server));
        try {
            var offsets = new Offsets();
            var requests = LogGrpc.newStub(channel).withDeadlineAfter(LIMIT).produceStream(offsets);
            var request = ProduceRequest.newBuilder().addValues(ByteString.copyFromUtf8("x"));
            for (ProducerSequence id : ids) {
                requests.onNext(
                        request.setProducerId(id.producer()).setSequence(id.sequence()).build());
            }
            requests.onCompleted();
            return offsets.all.join(); // the deadline ends it
        } catch (CompletionException failure) {
            throw cluster.story(
                    "A stream of appends failed with " + failure.getCause(),
                    "Does ProduceStream make the same commands as Produce? Both should call"
                            + " append(values, sequence).",
                    failure.getCause());
        } finally {
            channel.shutdownNow();
        }
    }

    private static final class Offsets implements StreamObserver<ProduceResponse> {

        private final List<Long> received = new ArrayList<>();
        private final CompletableFuture<List<Long>> all = new CompletableFuture<>();

        @Override
        public void onNext(ProduceResponse response) {
            received.add(response.getOffset());
        }

        @Override
        public void onError(Throwable failure) {
            all.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            all.complete(received);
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
        return cluster.withinRounds(
                        server,
                        cluster.repeats(producer, sequence) ? 2 : 1,
                        "An append needs no barrier. It is one command, and a retry at most two.",
                        () -> call(server, advice, stub -> stub.produce(request.build())))
                .getOffset();
    }
}
