package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage log-repair.
final class Stage8mTest extends RaftChecks {

    Stage8mTest() {
        super("log-repair", MyRaft::new);
    }
}
