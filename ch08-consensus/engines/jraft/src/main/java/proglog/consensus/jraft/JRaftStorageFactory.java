package proglog.consensus.jraft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import java.nio.file.Path;
import proglog.consensus.jraft.log.RaftLog;
import proglog.consensus.jraft.rpc.Conflicts;
import proglog.consensus.jraft.snapshots.SnapshotLinks;

/// Gives JRaft our storage for its log, its votes and its snapshots. Immutable.
final class JRaftStorageFactory extends DefaultJRaftServiceFactory {

    private final RaftLog log;
    private final StableStore votes;
    private final Endpoint address;
    private final SnapshotLinks links;
    private final Conflicts conflicts;

    JRaftStorageFactory(
            RaftLog log,
            StableStore votes,
            Endpoint address,
            SnapshotLinks links,
            Conflicts conflicts) {
        this.log = log;
        this.votes = votes;
        this.address = address;
        this.links = links;
        this.conflicts = conflicts;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return new SegmentedLogStorage(log);
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new JRaftSnapshotStorage(
                Path.of(options.getSnapshotUri()),
                options.getRaftOptions(),
                address,
                links,
                conflicts::checkSnapshot,
                log.staged()::isPending);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return votes;
    }
}
