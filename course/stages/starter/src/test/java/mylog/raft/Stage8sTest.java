package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage replication.
final class Stage8sTest extends RaftChecks {

    Stage8sTest() {
        super("replication", MyRaft::new);
    }
}
