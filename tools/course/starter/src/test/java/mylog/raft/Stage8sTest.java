package mylog.raft;

import proglog.course.raft.RaftChecks;

final class Stage8sTest extends RaftChecks {

    Stage8sTest() {
        super("replication", MyRaft::new);
    }
}
