package mylog.raft;

import proglog.course.raft.RaftChecks;

final class Stage8tTest extends RaftChecks {

    Stage8tTest() {
        super("new-leaders", MyRaft::new);
    }
}
