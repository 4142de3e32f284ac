package mylog.raft;

import proglog.course.raft.ClusterChecks;

/// Stage membership.
final class Stage8vTest extends ClusterChecks {

    Stage8vTest() {
        super(MyRaft::new);
    }
}
