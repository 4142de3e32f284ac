package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage elections.
final class Stage8rTest extends RaftChecks {

    Stage8rTest() {
        super("elections", MyRaft::new);
    }
}
