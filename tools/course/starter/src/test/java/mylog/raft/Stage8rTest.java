package mylog.raft;

import proglog.course.raft.RaftChecks;

final class Stage8rTest extends RaftChecks {

    Stage8rTest() {
        super("elections", MyRaft::new);
    }
}
