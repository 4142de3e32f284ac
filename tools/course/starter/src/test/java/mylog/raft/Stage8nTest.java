package mylog.raft;

import proglog.course.raft.RaftChecks;

final class Stage8nTest extends RaftChecks {

    Stage8nTest() {
        super("old-entries", MyRaft::new);
    }
}
