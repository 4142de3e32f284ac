package proglog.course.storage;

import java.util.List;
import org.junit.jupiter.api.Test;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.disk.Tear;

/// Stage 3d: a flipped bit is no torn write.
public abstract class CorruptionChecks extends StorageChecks {

    private static final String ADVICE =
            "This place had been synced, so it is no torn write. Does open search every position"
                + " behind a bad frame for a frame that proves it, and then throw an IOException"
                + " and leave the file as it is?";

    @Test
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
    void stillCutsOffATornWrite() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry", "cocoa", "dates");
            run.moments().forEach(new Crashes(subject(), Names.ALL, 8)::survive);
            run.moments().forEach(new Crashes(subject(), Names.ALL, 128)::surviveHugeLengths);
        }
    }

    @Test
    void reportsAFlippedBitInALargeValue() {
        String advice =
                "The next frame may be megabytes away. Does the search go on to the end of the"
                        + " file?";
        Subject subject = subject(2 << 20);
        for (int bytes : List.of(4090, 70_000, 1_100_000)) {
            try (Run run = subject.onNewDisk(advice)) {
                run.open();
                run.append(value(0, bytes));
                run.append("berry");
                new Damage(subject, run.now().killed(), advice).flipBitsWhileClosed(2);
            }
        }
    }

    @Test
    void takesAnEmptyValueForProof() {
        String advice =
                "A frame may be only a header, and may end with the file. Does the search try the"
                        + " first and the last position at which a frame fits?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("");
            run.append("");
            new Damage(subject(), run.now().killed(), advice).flipBitsWhileClosed();
        }
    }

    @Test
    void cutsOffATornWriteThatFollowsARecovery() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry", "cocoa");
            for (Moment moment : run.moments()) {
                moment.disk()
                        .unsyncedBytes()
                        .keySet()
                        .forEach(file ->
                                tearAgain(moment.after(PowerCut.tearing(file, Tear.PREFIX, 7))));
            }
        }
    }

    private void tearAgain(Moment torn) {
        try (Run run = subject().at(torn, Crashes.RECOVERY)) {
            run.open();
            run.keepMoments();
            run.append("dates", "elder");
            run.moments().forEach(new Crashes(subject(), Names.ALL, 4)::survive);
        }
    }
}
