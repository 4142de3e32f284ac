package proglog.course.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.course.disk.Operation;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.disk.Tear;

/// Stage 3g: many files, and the sync of their names.
public abstract class SegmentChecks extends StorageChecks {

    private static final int SEGMENT_BYTES = 4096;
    private static final int TINY_SEGMENT_BYTES = 256;
    private static final List<String> FILLING =
            IntStream.range(0, 5).mapToObj(i -> value(i, 130)).toList();

    private static final String ROLL =
            "Does append begin a new file when the last one has segmentBytes? Does open sort the"
                    + " files by their first offset, as a number, and does read subtract it?";
    private static final String GAP =
            "Only the last segment can have a torn write. Does open throw an IOException if a"
                    + " segment does not begin at the offset where the one before it ends?";

    @Test
    void spreadsItsRecordsOverSegments() {
        try (Run run = subject(SEGMENT_BYTES).onNewDisk(ROLL)) {
            run.open();
            for (int i = 0; i < 120; i++) {
                run.append(value(i, 300));
                if (i % 7 == 0 && i > 60) {
                    run.stop();
                    run.open();
                }
            }
            run.verify();
            Map<String, byte[]> files = run.disk().contents();
            files.forEach((file, bytes) -> {
                // In any format, a file is full once its values alone have segmentBytes.
                int values = new String(bytes, ISO_8859_1).split("record number ", -1).length - 1;
                if (bytes.length > 2 * SEGMENT_BYTES || (values - 1) * 300 >= SEGMENT_BYTES) {
                    throw run.story(
                            "%s has %s bytes, although segmentBytes is %s."
                                    .formatted(
                                            Operation.nameOf(file), bytes.length, SEGMENT_BYTES));
                }
            });
            if (files.size() > 60) {
                throw run.story(
                        "The log has %s files for 9 segments' worth of records."
                                .formatted(files.size()));
            }
        }
    }

    @Test
    void keepsItsBudgets() {
        budgets().requireFewBytesForAnAppend();
        budgets().requireFewSyncs();
        budgets().requireCheapReads();
    }

    @Test
    void holdsManySegments() {
        holdManyRecords(TINY_SEGMENT_BYTES);
    }

    @Test
    void takesMoreThanASegmentHolds() {
        String advice = "A segment may grow beyond segmentBytes by one append, however large.";
        try (Run run = subject(TINY_SEGMENT_BYTES).onNewDisk(advice)) {
            run.open();
            run.append(value(0, 1000));
            run.append(value(1, 200), value(2, 1000), value(3, 200));
            run.append("apple");
            run.verify();
            run.stop();
            run.open();
        }
    }

    @Test
    void survivesACrashThatForgetsNames() {
        Subject subject = subject(TINY_SEGMENT_BYTES);
        try (Run run = subject.onNewDisk(Crashes.NAMES)) {
            run.keepMoments();
            run.open();
            FILLING.forEach(run::append);
            run.append(value(5, 130), value(6, 130), value(7, 130));
            run.stop();
            // The plainest story first: a power cut, and no restart before it.
            for (Moment moment : run.moments()) {
                subject.verify(moment.after(PowerCut.losingBytes(Names.NONE)), Crashes.NAMES);
            }
            run.moments().forEach(new Crashes(subject, Names.NONE, 3)::survive);
        }
    }

    @Test
    void reportsAMissingSegment() {
        Subject subject = subject(TINY_SEGMENT_BYTES);
        try (Run run = subject.onNewDisk(GAP)) {
            run.open();
            FILLING.forEach(run::append);
            Set<String> old = new TreeSet<>(run.disk().contents().keySet());
            FILLING.forEach(run::append);
            Set<String> middle = new TreeSet<>(run.disk().contents().keySet());
            middle.removeAll(old);
            FILLING.forEach(run::append);
            run.stop();
            middle.retainAll(run.disk().contents().keySet());
            middle.forEach(new Damage(subject, run.now(), GAP)::delete);
            middle.forEach(new Damage(subject, run.now(), GAP)::deleteWhileOpen);
            for (Moment torn : tearAnAppend(run)) {
                middle.forEach(new Damage(subject, torn, GAP)::delete);
            }
        }
    }

    private static List<Moment> tearAnAppend(Run run) {
        run.open();
        run.keepMoments();
        run.append("apple");
        List<Moment> torn = new ArrayList<>();
        for (Moment moment : run.moments()) {
            moment.disk()
                    .unsyncedBytes()
                    .forEach((file, bytes) ->
                            torn.add(moment.after(PowerCut.tearing(file, Tear.PREFIX, bytes / 2))));
        }
        return torn;
    }

    @Test
    void reportsAFlippedBitInAnOlderSegment() {
        Subject subject = subject(TINY_SEGMENT_BYTES);
        try (Run run = subject.onNewDisk(GAP)) {
            run.open();
            FILLING.forEach(run::append);
            new Damage(subject, run.now().killed(), GAP).flipBitsWhileClosed();
            var later =
                    new Damage(
                            subject,
                            run.now().killed(),
                            "Does read verify the frames of older segments, too?");
            later.flipBitsWhileOpen();
            later.shortenFilesWhileOpen();
        }
    }

    @Test
    void survivesAFailureWhileItBeginsASegment() {
        Failures failures = new Failures(subject(TINY_SEGMENT_BYTES), Names.NONE, FILLING);
        failures.failEachSync();
        failures.failEachSyncOfOpen();
        failures.fillUpAtEachWrite();
    }

    @Test
    void readsWhileSegmentsBegin() {
        Crowd.appendAndRead(
                subject(TINY_SEGMENT_BYTES),
                "Is the list of segments safe for many threads? Does one lock cover the roll, the"
                        + " write and the choice of offsets?");
    }

    @Test
    void guardsItsSegmentsAgainstReaders() {
        SharedCollections.check(subject(TINY_SEGMENT_BYTES), FILLING);
    }

    @Test
    void syncsTheNamesOfNewParents() {
        Subject subject = subject().withFolder("new/parents/data"); // relative, as in Main
        try (Run run = subject.onNewDisk(Crashes.NAMES)) {
            run.keepMoments();
            run.open();
            run.append("apple");
            subject.verify(run.now().after(PowerCut.losingBytes(Names.NONE)), Crashes.NAMES);
            run.moments().forEach(new Crashes(subject, Names.NONE, 2)::survive);
        }
    }

    @Test
    void worksWhereAFolderCannotBeOpened() {
        try (Run run =
                subject(TINY_SEGMENT_BYTES)
                        .onNewDisk(
                                "Ignore an AccessDeniedException when you open a directory to sync"
                                        + " it.")) {
            run.disk().faults().denyFolders();
            run.history().say("This disk lets no program open a directory, as on Windows.");
            run.open();
            FILLING.forEach(run::append);
            run.verify();
        }
    }

    @Test
    void ignoresNoOtherFailureToOpenAFolder() {
        try (Run run = subject().onNewDisk("Ignore only an AccessDeniedException.")) {
            run.disk().faults().failFolders();
            run.history().say("Opening a directory fails with \"Too many open files\".");
            if (run.tryOpen()) {
                throw run.story("open returns a log although it could not sync the directory.");
            }
        }
    }
}
