package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage commit.
final class Stage8lTest extends RaftChecks {

    Stage8lTest() {
        super("commit", MyRaft::new);
    }
}
