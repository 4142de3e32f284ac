package proglog.course.raft;

import proglog.raft.RaftServer;

/// Stage returning-voter: late replies arrive from a voter that has since lost its disk.
public abstract class ReturningVoterChecks extends RaftChecks {

    protected ReturningVoterChecks(RaftServer.Factory factory) {
        super("returning-voter", factory);
    }
}
