package mylog.client;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import mylog.consensus.LogMachine;
import mylog.consensus.ReplicatedLog;
import mylog.grpc.LogService;
import mylog.v1.ConsumeRequest;
import mylog.v1.ConsumeResponse;
import mylog.v1.GetServersRequest;
import mylog.v1.GetServersResponse;
import proglog.ProducerSequence;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;
import proglog.course.OutOfRange;

/// The service of one node of a cluster. Thread-safe.
public final class ClusterService extends LogService {

    private final Consensus<Long> raft;
    private final ReplicatedLog log;

    public ClusterService(Consensus<Long> raft, ReplicatedLog log) {
        super(log);
        this.raft = raft;
        this.log = log;
    }

    @Override
    public void getServers(GetServersRequest request, StreamObserver<GetServersResponse> call) {
        Optional<ClusterNode> leader = raft.leadership().leader(); // read once: it may change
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

    // A record that is here never changes. One that is missing may be acknowledged and on its way.
    @Override
    public void consume(ConsumeRequest request, StreamObserver<ConsumeResponse> call) {
        try {
            if (request.getOffset() >= log.end()) {
                raft.barrier().join(); // Raft ends it in a limited time
            }
            long end = log.end();
            if (request.getOffset() < end) {
                super.consume(request, call);
            } else {
                call.onError(OutOfRange.of(request.getOffset(), end));
            }
        } catch (CompletionException failure) {
            call.onError(Status.UNAVAILABLE.withDescription(failure.getMessage()).asException());
        }
    }

    @Override
    protected long append(List<byte[]> values, ProducerSequence sequence) throws IOException {
        return log.propose(ProducerMachine.command(sequence, LogMachine.command(values)));
    }
}
