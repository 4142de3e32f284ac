package mylog.raft;

import proglog.course.raft.SendSnapshotChecks;

/// Stage send-snapshots.
final class Stage8xTest extends SendSnapshotChecks {

    Stage8xTest() {
        super(MyRaft::new);
    }
}
