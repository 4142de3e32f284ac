package proglog.consensus.jraft;

import com.alipay.sofa.jraft.storage.LogStorage;
import proglog.consensus.jraft.log.RaftLog;

/// Lets a test change a Raft log in the way that JRaft does.
public final class LogStorages {

    private LogStorages() {}

    public static LogStorage of(RaftLog log) {
        return new SegmentedLogStorage(log);
    }
}
