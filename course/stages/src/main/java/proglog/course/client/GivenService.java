package proglog.course.client;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import proglog.Bytes;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.consensus.NotLeaderException;
import proglog.consensus.StateMachine;
import proglog.course.Log;
import proglog.v1.ConsumeRequest;
import proglog.v1.ConsumeResponse;
import proglog.v1.GetOffsetsRequest;
import proglog.v1.GetOffsetsResponse;
import proglog.v1.GetServersRequest;
import proglog.v1.GetServersResponse;
import proglog.v1.LogGrpc;
import proglog.v1.ProduceRequest;
import proglog.v1.ProduceResponse;

/// The server on which a client is checked alone. It stores every append that reaches the leader,
/// also a repeated one. For many threads.
final class GivenService extends LogGrpc.LogImplBase {

    private final Consensus<Long> raft;
    private final Log local;
    private final Consumer<ProduceRequest> requests;

    private GivenService(Consensus<Long> raft, Log local, Consumer<ProduceRequest> requests) {
        this.raft = raft;
        this.local = local;
        this.requests = requests;
    }

    static Wiring wiring() {
        return wiring(_ -> {});
    }

    /// Servers that show `requests` each append that reaches them.
    static Wiring wiring(Consumer<ProduceRequest> requests) {
        return (local, engine) ->
                new GivenService(engine.apply(new Machine(local)), local, requests);
    }

    @Override
    public void getServers(GetServersRequest request, StreamObserver<GetServersResponse> call) {
        Optional<ClusterNode> leader = raft.leadership().leader();
        var response = GetServersResponse.newBuilder();
        for (ClusterNode node : raft.nodes()) {
            response.addServersBuilder()
                    .setId(node.name())
                    .setRpcAddr(node.rpcAddress())
                    .setIsLeader(leader.equals(Optional.of(node)));
        }
        call.onNext(response.build());
        call.onCompleted();
    }

    @Override
    public void produce(ProduceRequest request, StreamObserver<ProduceResponse> call) {
        requests.accept(request);
        if (request.hasRecord() == (request.getValuesCount() > 0)) {
            String why = "a request holds either a record or values";
            call.onError(Status.INVALID_ARGUMENT.withDescription(why).asException());
            return;
        }
        CompletableFuture<Long> result =
                raft.propose(raft.leadership().term(), Bytes.wrap(request.toByteArray()));
        result.exceptionally(_ -> 0L).join(); // Raft ends it in a limited time
        if (result.isCompletedExceptionally()) {
            boolean isRefused = result.exceptionNow() instanceof NotLeaderException;
            call.onError((isRefused ? Status.UNAVAILABLE : Status.ABORTED).asException());
        } else {
            var response = ProduceResponse.newBuilder().setCount(values(request).size());
            call.onNext(response.setOffset(result.resultNow()).build());
            call.onCompleted();
        }
    }

    @Override
    public void consume(ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
        call.onNext(ConsumeResponse.getDefaultInstance()); // the checks ask only who is called
        call.onCompleted();
    }

    @Override
    public void getOffsets(GetOffsetsRequest request, StreamObserver<GetOffsetsResponse> call) {
        call.onNext(GetOffsetsResponse.newBuilder().setNext(local.end()).build());
        call.onCompleted();
    }

    private static List<byte[]> values(ProduceRequest request) {
        return request.hasRecord()
                ? List.of(request.getRecord().getValue().toByteArray())
                : request.getValuesList().stream().map(ByteString::toByteArray).toList();
    }

    /// A command is a request as it came.
    private record Machine(Log log) implements StateMachine<Long> {

        @Override
        public Long apply(long index, Bytes command) {
            try {
                return log.append(values(ProduceRequest.parseFrom(command.toByteArray())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void snapshot(OutputStream target) {
            throw new IllegalStateException("no script takes a snapshot of a given server");
        }

        @Override
        public void restore(InputStream source) {
            throw new IllegalStateException("no script restores a given server");
        }
    }
}
