package proglog.consensus.jraft;

import java.time.Duration;
import proglog.consensus.ConsensusConfig;

/// The segment size and the retention of a [RaftLog]. Immutable.
///
/// @param segmentBytes the size of its files
/// @param retainBytes the oldest files are deleted while the log is larger than this
/// @param retainAge files are deleted when their last record is older than this
record RaftLogSettings(long segmentBytes, long retainBytes, Duration retainAge) {

    static RaftLogSettings of(ConsensusConfig config) {
        return new RaftLogSettings(config.segmentBytes(), config.retainBytes(), config.retainAge());
    }
}
