package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage crashes.
final class Stage8uTest extends RaftChecks {

    Stage8uTest() {
        super("crashes", MyRaft::new);
    }
}
