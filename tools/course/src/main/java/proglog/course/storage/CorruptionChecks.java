package proglog.course.storage;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import proglog.course.disk.PowerCut.Names;

/// Stage 3d: a flipped bit is no torn write.
public abstract class CorruptionChecks extends StorageChecks {

    private static final String ADVICE =
            "This place had been synced, so it is no torn write. Does open search every position"
                + " behind a bad frame for a frame that proves it, and then throw an IOException"
                + " and leave the file as it is?";

    @Test
    @Order(1)
    void reportsAFlippedBit() {
        try (Run run = subject().onNewDisk(ADVICE)) {
            run.open();
            run.append("apple");
            run.append("berry", "cocoa");
            run.append("dates");
            run.append("elder");
            new Damage(subject(), run.now().killed(), ADVICE).flipBitsWhileClosed();
        }
    }

    @Test
    @Order(2)
    void reportsAFlippedBitFromBeforeARestart() {
        try (Run run = subject().onNewDisk(ADVICE)) {
            run.open();
            run.append("apple", "berry");
            run.stop();
            run.open();
            run.append("cocoa");
            run.stop();
            new Damage(subject(), run.now(), ADVICE).flipBitsWhileClosed();
        }
    }

    @Test
    @Order(3)
    void stillCutsOffATornWrite() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry", "cocoa", "dates");
            run.moments().forEach(new Crashes(subject(), Names.ALL, 8)::survive);
        }
    }
}
