package mylog.raft;

import proglog.course.raft.ReturningVoterChecks;

/// Stage returning-voter.
final class Stage8oTest extends ReturningVoterChecks {

    Stage8oTest() {
        super(MyRaft::new);
    }
}
