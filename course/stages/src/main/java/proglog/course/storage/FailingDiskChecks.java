package proglog.course.storage;

import org.junit.jupiter.api.Test;
import proglog.course.disk.PowerCut.Names;

/// Stage 3e: a sync fails, and the disk fills up.
public abstract class FailingDiskChecks extends StorageChecks {

    @Test
    void acknowledgesNothingAfterAFailedSync() {
        new Failures(subject(), Names.ALL, FRUIT.subList(0, 2)).failEachSync();
    }

    @Test
    void rejectsTheAppendsThatWaitedForAFailedSync() {
        String advice =
                "An append may wait for its turn while the sync before it fails. Does it look for a"
                        + " failure after it has got the lock?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("first");
            run.disk().faults().failSync(1);
            if (Crowd.appendDuringASync(run, FRUIT.subList(0, 3)).contains(true)) {
                throw run.story("The log acknowledges an append after a sync has failed.");
            }
            run.verify();
        }
    }

    @Test
    void doesNotOpenWhenItsSyncFails() {
        new Failures(subject(), Names.ALL, FRUIT.subList(0, 2)).failEachSyncOfOpen();
    }

    @Test
    void losesNothingOnAFullDisk() {
        new Failures(subject(), Names.ALL, FRUIT.subList(0, 2)).fillUpAtEachWrite();
    }
}
