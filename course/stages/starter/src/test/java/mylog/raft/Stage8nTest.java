package mylog.raft;

import proglog.course.raft.RaftChecks;

/// Stage old-entries.
final class Stage8nTest extends RaftChecks {

    Stage8nTest() {
        super("old-entries", MyRaft::new);
    }
}
