package proglog.course.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import proglog.course.Score;
import proglog.course.Story;
import proglog.course.Warning;
import proglog.course.disk.Faults;
import proglog.course.disk.Operation;
import proglog.course.disk.PowerCut.Names;

/// Stage 3i: compaction keeps the latest record of each key, whenever it is interrupted.
public abstract class CompactionChecks extends StorageChecks {

    private static final int SEGMENT_BYTES = 64;
    private static final long ALL_TOMBSTONES = 1L << 32; // a horizon that is 0 as an int
    private static final int MANY = 400; // more than a byte holds, or than Java keeps boxed

    private static final String RECORDS =
            "Does each record keep its offset, and does a read skip gaps? Does compaction keep the"
                    + " latest record of each key, except for a tombstone below the horizon?";
    private static final String SWITCH =
            "One complete generation must be on the disk at every moment. Do you write a draft,"
                + " rename it, sync the new name, and only then delete the old generation, in open"
                + " too? Does open choose the newest generation by number?";
    private static final String LEFTOVERS =
            "A crash leaves files behind. Does each compaction begin with an empty draft?";
    private static final String FAILURE =
            "After a failed switch, either generation may be the one that survives. Does compact"
                + " throw the IOException, and does the log then reject appends and compactions?";

    /// Opens the keyed log that is checked.
    protected abstract KeyedLog openKeyed(Path directory, int segmentBytes) throws IOException;

    @Test
    void keepsEveryRecordUntilItIsCompacted() {
        KeyedRun log = create(RECORDS);
        log.compact(0);
        log.append("ann=1", "bob=", "ann=2", "bob");
        log = restart(log);
        if (!log.verify(0).equals(log.appended())) {
            throw log.run().story("A record is missing, although it was never compacted.");
        }
    }

    @Test
    void keepsTheLatestRecordOfEachKeyAtItsOffset() {
        KeyedRun log = create(RECORDS);
        log.append("ann=1", "bob=", "ann=2", "cat=3", "ann=4");
        log.compact(ALL_TOMBSTONES);
        log.append("cat=5");
        restart(log).compact(0);
    }

    @Test
    void removesOnlyTheTombstonesBelowTheHorizon() {
        KeyedRun log = create(RECORDS);
        log.append("ann=1", "bob=2", "ann", "bob", "cat=3");
        log.compact(3);
        log.compact(4);
    }

    @Test
    void neverUsesAnOffsetTwice() {
        KeyedRun log = create(RECORDS);
        log.append("ann=1", "ann");
        log.compact(ALL_TOMBSTONES);
        restart(log).append("ann=2");
    }

    @Test
    void staysAsSmallAsItsLiveKeysThroughManyCompactions() {
        KeyedRun log = create(RECORDS);
        Random random = new Random(3);
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < 20; i++) {
                String key = "key" + random.nextInt(12);
                log.append(
                        random.nextInt(4) == 0 ? key : key + "=" + value(i, random.nextInt(2000)));
            }
            log.compact(20L * round);
            log = round % 3 == 0 ? restart(log) : log;
        }
    }

    @Test
    void keepsManyKeys() {
        KeyedRun log = create(RECORDS + " Compare boxed numbers and keys with equals.");
        log.append("Aa=1", "BB=2"); // these keys have the same hash code
        for (int i = 0; i < MANY; i++) {
            log.append("key" + i + "=" + i);
        }
        log.append("key200=again", "key280", "key290", "last=1");
        log.compact(log.appended().size() - 2);
        restart(log).compact(Long.MAX_VALUE);
    }

    @Test
    void goesThroughManyGenerations() {
        KeyedRun log = create(SWITCH);
        for (int i = 0; i < MANY; i++) {
            log.append("ann=" + i);
            log.compactUnread(0);
        }
        restart(log).compact(0);
    }

    @Test
    void survivesACrashAtEachStep() {
        crashAtEachStep(0);
        crashAtEachStep(9); // as text, generation 10 sorts before generation 9
    }

    private void crashAtEachStep(int earlierCompactions) {
        KeyedRun log = create(SWITCH);
        for (int i = 0; i < earlierCompactions; i++) {
            log.append("ann=0");
            log.compact(0);
        }
        fill(log);
        log.run().keepMoments();
        log.compact(ALL_TOMBSTONES);
        for (Moment moment : log.run().moments()) {
            survive(moment, log, SWITCH);
            crashes(moment).forEach(crashed -> goOn(crashed, log));

            Run recovery = subject().at(moment.killed(), SWITCH);
            recovery.keepMoments();
            KeyedRun recovered = start(recovery, log.appended());
            recovery.moments().forEach(again -> survive(again, log, SWITCH));
            recovered.stop();
        }
        log.append("dan=6");
        survive(log.run().now(), log, SWITCH);
    }

    private void goOn(Moment crashed, KeyedRun before) {
        KeyedRun log = start(subject().at(crashed, LEFTOVERS), before.appended());
        log.append("ann", "dan=6");
        survive(log.run().now(), log, SWITCH);
        log.compact(ALL_TOMBSTONES);
        log.stop();
    }

    @Test
    void losesNothingWhenTheDiskFails() {
        failAtEachStep(Faults::failSync);
        failAtEachStep(Faults::fillUp);
    }

    private void failAtEachStep(ObjIntConsumer<Faults> fault) {
        for (int step = 1; ; step++) {
            KeyedRun log = create(FAILURE);
            fill(log);
            Faults faults = log.run().disk().faults();
            fault.accept(faults, step);
            boolean hasReturned = log.tryCompact(ALL_TOMBSTONES);
            if (!faults.hasStruck()) {
                return;
            }
            if (hasReturned) {
                throw log.run().story("Compaction hides a failure of the disk.");
            }
            faults.makeRoom();
            log.tryAppend("dan=6");
            survive(log.run().now(), log, FAILURE);
            log.tryCompact(ALL_TOMBSTONES);
            survive(log.run().now(), log, FAILURE);
        }
    }

    @Test
    void triesADiskThatOpensNoDirectory() {
        compactOnce(subject().onNewDisk(RECORDS)); // so that a failure below has only one cause
        Run run = subject().onNewDisk("");
        run.disk().faults().denyFolders();
        try {
            compactOnce(run);
        } catch (Story story) {
            warnings.accept(ofADeniedDirectory(story));
        }
    }

    private void compactOnce(Run run) {
        KeyedRun log = start(run, List.of());
        fill(log);
        run.succeed(
                "compact",
                () -> {
                    log.log().compact(ALL_TOMBSTONES);
                    return true;
                });
        restart(log).stop();
    }

    private static Warning ofADeniedDirectory(Story story) {
        String advice =
                "Windows opens no directory. Ignore that AccessDeniedException, as in stage"
                        + " segments.";
        for (Throwable cause = story; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException denied) {
                String name = Operation.nameOf(String.valueOf(denied.getFile()));
                String deed = "opens the directory " + name + ", and the log fails if it cannot";
                return Warning.of("FileChannel.open", denied.getStackTrace(), deed, advice);
            }
        }
        return new Warning(
                "FileChannel.open", "opens a directory, and the log fails if it cannot", advice);
    }

    @Test
    @Tag("score")
    void countsTheBytesThatCompactionWrites(TestReporter reporter) {
        KeyedRun log = create(RECORDS);
        for (int i = 0; i < 100; i++) {
            log.append("key" + i + "=" + "x".repeat(1000));
        }
        log.compact(0);
        log.append("hot=1", "hot=2");
        AtomicLong written = new AtomicLong();
        log.run().disk().watch(operation -> written.addAndGet(operation.length()));
        log.compact(0);
        new Score("cost of removing one record", "KiB written", 101)
                .report(reporter, written.get() / 1024.0);
    }

    // The first value alone exceeds the limit on disk use, so a file that is left behind shows.
    private static void fill(KeyedRun log) {
        log.append("ann=" + "1".repeat(20_000), "bob=2", "ann=3", "bob", "cat=5");
    }

    private void survive(Moment moment, KeyedRun before, String advice) {
        for (Moment crashed : crashes(moment)) {
            KeyedRun log = start(subject().at(crashed, advice), before.appended());
            log.verify(ALL_TOMBSTONES);
            log.stop();
        }
    }

    private List<Moment> crashes(Moment moment) {
        List<Moment> crashed = new ArrayList<>(List.of(moment.killed()));
        new Crashes(subject(), Names.NONE, 2)
                .cuts(moment.disk())
                .forEach(cut -> crashed.add(moment.after(cut)));
        return crashed;
    }

    private KeyedRun create(String advice) {
        return start(subject().onNewDisk(advice), List.of());
    }

    private KeyedRun restart(KeyedRun log) {
        log.stop();
        return start(log.run(), log.appended());
    }

    private KeyedRun start(Run run, List<KeyedRecord> appended) {
        KeyedLog log = run.succeed("open", () -> openKeyed(run.folder(), SEGMENT_BYTES));
        return new KeyedRun(run, log, new ArrayList<>(appended));
    }
}
