package proglog.course.storage;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import proglog.course.Score;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;
import proglog.course.http.LogRules;

/// Stage 3h: many threads share one sync.
public abstract class GroupCommitChecks extends StorageChecks {

    static final int THREADS = 32;

    private static final int MOST_SYNCS = 8;
    private static final String SHARE =
            "Can a thread hand in its values while another one syncs? The next sync should cover"
                    + " all that wait by then.";
    private static final String FAILED_GROUP =
            "When a sync fails, every append of its group must throw an IOException, and so must"
                    + " all later ones. How do the threads that only waited learn of it?";

    @Test
    void sharesASync() {
        try (Run run = subject().onNewDisk(SHARE)) {
            run.open();
            run.append("first");
            long syncs = Crowd.syncsFor(run, THREADS);
            run.verify();
            if (syncs > MOST_SYNCS) {
                throw run.story(
                        "%s threads append at once, and the log syncs %s times. At most %s are allowed, and 2 are enough."
                                .formatted(THREADS, syncs, MOST_SYNCS));
            }
        }
    }

    @Test
    void takesAnyNumberOfWaitingAppends() {
        try (Run run =
                subject()
                        .onNewDisk(
                                "Any number of threads may wait for a sync. Is the queue or the"
                                        + " group bounded?")) {
            run.open();
            run.append("first");
            Crowd.syncsFor(run, 300);
            run.verify();
        }
    }

    @Test
    void survivesACrashInAGroup() {
        crashInAGroup(subject(), FRUIT.subList(0, 3));
    }

    @Test
    void survivesACrashInAGroupThatFillsASegment() {
        crashInAGroup(subject(256), IntStream.range(0, 5).mapToObj(i -> value(i, 130)).toList());
    }

    private static void crashInAGroup(Subject subject, List<String> values) {
        try (Run run = subject.onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("first");
            run.keepMoments();
            if (Crowd.appendDuringASync(run, values).contains(false)) {
                throw run.story("An append fails on a disk that works.");
            }
            run.verify();
            run.moments().forEach(new Crashes(subject, Names.NONE, 4)::survive);
        }
    }

    @Test
    void failsTheWholeGroupWhenItsSyncFails() {
        for (int number = 1; number <= 4; number++) {
            try (Run run = subject().onNewDisk(FAILED_GROUP)) {
                run.open();
                run.append("first");
                run.disk().faults().failSync(number);
                Crowd.appendDuringASync(run, FRUIT.subList(0, 4));
                boolean wentOn = run.disk().faults().hasStruck() && run.tryAppend("later");
                run.verify();
                subject().verify(run.now().after(PowerCut.losingBytes(Names.NONE)), FAILED_GROUP);
                if (wentOn) {
                    throw run.story("The log acknowledges an append after a sync has failed.");
                }
            }
        }
    }

    @Test
    void givesEachAppendItsOwnOffsets() {
        Crowd.appendAndRead(
                subject(1024),
                "Does each thread of a group get the offset of its own first value, and do its"
                        + " values stay together?");
    }

    @Test
    void losesNothingWhenAGroupFillsTheDisk() {
        String advice =
                "When a write fails, each append of its group must throw an IOException, unless its"
                    + " values were written and synced. How do the threads that only waited learn"
                    + " of it?";
        for (int number = 1; number <= 3; number++) {
            try (Run run = subject().onNewDisk(advice)) {
                run.open();
                run.append("first");
                run.disk().faults().fillUp(number);
                Crowd.appendDuringASync(run, FRUIT.subList(0, 4));
                run.disk().faults().makeRoom();
                run.tryAppend("later");
                run.verify();
                subject().verify(run.now().after(PowerCut.losingBytes(Names.NONE)), advice);
            }
        }
    }

    @Test
    void stillKeepsTheRulesOfChapter1() throws Exception {
        asInChapter1(LogRules.RECORDS, LogRules.BATCHES);
    }

    @Test
    @Tag("score")
    void countsTheSyncsForAnAppend(TestReporter reporter) {
        int lone = 64;
        Subject subject = subject(1024);
        try (Run run = subject.onNewDisk(Crashes.SYNC)) {
            run.open();
            long before = run.syncs();
            for (int i = 0; i < lone; i++) {
                run.append(value(i, 300));
            }
            Crowd.syncsFor(run, THREADS);
            subject.verify(run.now().after(PowerCut.losingBytes(Names.NONE)), Crashes.SYNC);
            new Score("cost of an append", "syncs", 0.854)
                    .report(reporter, (double) (run.syncs() - before) / (lone + THREADS));
        }
    }
}
