package mylog.client;

import mylog.consensus.ReplicatedLog;
import mylog.grpc.LogService;
import proglog.consensus.Consensus;

/// The gRPC service of one node of a cluster. Thread-safe. The lesson is
/// `ch09-loadbalance/README.md`.
public final class ClusterService extends LogService {

    /// @param raft the Raft that `log` appends through
    public ClusterService(Consensus<Long> raft, ReplicatedLog log) {
        super(log);
        throw new UnsupportedOperationException("stage find-leader");
    }

    // Stage find-leader: override getServers.
    // Stage fresh-reads: override consume.
    // Stage retries: override append.
}
