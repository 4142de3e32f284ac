package mylog.raft;

import proglog.course.raft.SnapshotChecks;

final class Stage8wTest extends SnapshotChecks {

    Stage8wTest() {
        super(MyRaft::new);
    }
}
