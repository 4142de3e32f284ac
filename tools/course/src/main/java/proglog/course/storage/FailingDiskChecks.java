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
    void losesNothingOnAFullDisk() {
        new Failures(subject(), Names.ALL, FRUIT.subList(0, 2)).fillUpAtEachWrite();
    }
}
