package proglog.course.storage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import proglog.course.http.LogRules;

/// Stage 3a: records in a file.
public abstract class FileChecks extends StorageChecks {

    private static final String REOPEN =
            "Does open create a missing directory, read the records that are in the file, and let"
                    + " the next append write behind them?";

    @Test
    void readsWhatWasAppended(@TempDir Path temporary) {
        String advice =
                "Does open create a missing directory? append returns the offset of its first"
                        + " value, and read is empty where there is no record.";
        try (Run run = subject().in(temporary.resolve("new/data"), advice)) {
            run.open();
            run.append("apple");
            run.append("berry", "cocoa");
            run.append("dates");
            run.verify();
            List.of(-1L, 4L, 1L << 32).forEach(run::verify);
        }
    }

    @Test
    void hasItsRecordsWhenItIsOpenedAgain(@TempDir Path folder) {
        try (Run run = subject().in(folder, REOPEN)) {
            run.open();
            for (String value : FRUIT.subList(0, 3)) {
                run.stop();
                run.open();
                run.append(value);
            }
            run.stop();
            run.open();
        }
    }

    @Test
    void keepsItsRecordsWhenItIsKilled() {
        String advice =
                "Has append written every byte to the file when it returns? Do you reach files only"
                        + " through folder.resolve? A path made of a string is not on the simulated"
                        + " disk.";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("apple");
            if (run.disk().contents().isEmpty()) {
                throw run.story("The log has no file in its directory.");
            }
            run.append("berry", "cocoa");
            subject().verify(run.now().killed(), advice);
        }
    }

    @Test
    void storesAnyBytes() {
        String advice =
                "A value may be empty or large, and may have any bytes. Does a length of four bytes"
                        + " say where it ends?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("two\nlines", "", "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0");
            run.append(value(3, 1_100_000));
            run.append("");
            run.verify();
            run.stop();
            run.open();
        }
    }

    @Test
    void writesOnlyWhatIsNew() {
        budgets().requireFewBytesForAnAppend();
    }

    @Test
    void holdsManyRecords() {
        holdManyRecords(16 << 20);
    }

    @Test
    void closesItsFiles() {
        try (Run run = subject().onNewDisk("Does close close every channel and stream?")) {
            run.open();
            run.append("apple");
            run.verify();
            run.stop();
            run.open();
            run.stop();
        }
    }

    @Test
    void waitsForARecord() {
        String advice =
                "await is true when the record can be read, and false after the timeout. Does"
                        + " append wake all threads that wait?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("apple");
            run.stop();
            run.open();
            if (!run.await(0, Duration.ZERO) || run.await(1, Duration.ofMillis(1))) {
                throw run.story("await must be true for offset 0, and false for offset 1.");
            }
            List<Caller<Boolean>> waiters = new ArrayList<>();
            for (long offset : List.of(2L, 1L)) {
                waiters.add(
                        Caller.start(() ->
                                run.await(offset, Duration.ofHours(1))
                                        && run.read(offset).isPresent()));
                waiters.getLast().awaitBlocked();
                run.history().say("A thread calls await(" + offset + "), with an hour to wait.");
            }
            run.append("berry");
            boolean isFirstThere = waiters.getLast().result();
            run.append("cocoa");
            if (!isFirstThere || !waiters.getFirst().result()) {
                throw run.story("await returns before its record can be read.");
            }
        }
    }

    @Test
    void servesManyThreads() {
        Crowd.appendAndRead(subject(), "Does one lock cover the write and the choice of offsets?");
    }

    @Test
    void repeatsShortReadsAndWrites() {
        transferInParts();
    }

    @Test
    void keepsTheRulesOfChapter1() throws Exception {
        asInChapter1(LogRules.values());
    }
}
