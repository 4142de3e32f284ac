package mylog.raft;

import proglog.course.raft.ReturningVoterChecks;

final class Stage8oTest extends ReturningVoterChecks {

    Stage8oTest() {
        super(MyRaft::new);
    }
}
