package mylog.raft;

import proglog.course.raft.SendSnapshotChecks;

final class Stage8xTest extends SendSnapshotChecks {

    Stage8xTest() {
        super(MyRaft::new);
    }
}
