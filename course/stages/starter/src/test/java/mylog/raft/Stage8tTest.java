package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage new-leaders.
final class Stage8tTest extends RaftChecks {

    Stage8tTest() {
        super("new-leaders", MyRaft::new);
    }
}
