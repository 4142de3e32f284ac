package mylog.raft;

import proglog.course.raft.SnapshotChecks;

/// Stage snapshots.
final class Stage8wTest extends SnapshotChecks {

    Stage8wTest() {
        super(MyRaft::new);
    }
}
