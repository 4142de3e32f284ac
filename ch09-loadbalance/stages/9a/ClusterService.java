package mylog.client;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import mylog.consensus.ReplicatedLog;
import mylog.grpc.LogService;
import mylog.v1.GetServersRequest;
import mylog.v1.GetServersResponse;
import proglog.consensus.ClusterNode;
import proglog.consensus.Consensus;

/// The service of one node of a cluster. Thread-safe.
public final class ClusterService extends LogService {

    private final Consensus<Long> raft;

    public ClusterService(Consensus<Long> raft, ReplicatedLog log) {
        super(log);
        this.raft = raft;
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
}
