package proglog.course.storage;

import org.junit.jupiter.api.Test;
import proglog.course.disk.PowerCut.Names;

/// Stage 3c: a power cut in the middle of a write.
public abstract class TornWriteChecks extends StorageChecks {

    @Test
    void survivesACrashAtEveryOperation() {
        Crashes crashes = new Crashes(subject(), Names.ALL, 24);
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.keepMoments();
            run.open();
            run.append("apple");
            run.append("berry", "cocoa", "dates");
            run.append("");
            run.stop();
            run.moments().forEach(crashes::survive);
        }
    }

    @Test
    void survivesASecondCrashWhileItRecovers() {
        Crashes crashes = new Crashes(subject(), Names.ALL, 4);
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry", "cocoa");
            run.moments().forEach(crashes::surviveTwice);
        }
    }

    @Test
    void survivesALengthOfTwoGigabytes() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry", "cocoa");
            run.moments().forEach(new Crashes(subject(), Names.ALL, 128)::surviveHugeLengths);
        }
    }

    @Test
    void survivesACrashInALargeValue() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append(value(1, 70_000));
            run.moments().forEach(new Crashes(subject(), Names.ALL, 3)::survive);
        }
    }
}
