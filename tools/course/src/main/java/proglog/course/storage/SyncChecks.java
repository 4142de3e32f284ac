package proglog.course.storage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import proglog.course.disk.Faults;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;

/// Stage 3b: a power cut loses what was not synced.
public abstract class SyncChecks extends StorageChecks {

    private static final PowerCut CUT = PowerCut.losingBytes(Names.ALL);

    @Test
    void keepsWhatItHasAcknowledged() {
        try (Run run = subject().onNewDisk(Crashes.SYNC)) {
            run.open();
            run.append("apple");
            subject().verify(run.now().after(CUT), Crashes.SYNC);
            run.append("berry", "cocoa");
            subject().verify(run.now().after(CUT), Crashes.SYNC);
            run.stop();
            run.open();
            run.append("dates");
            subject().verify(run.now().after(CUT), Crashes.SYNC);
        }
    }

    @Test
    void showsNoRecordBeforeItIsSynced() {
        // One at a time: a call that waits for the sync would hide what the next one sees.
        lookDuringASync("end()", run -> run.end() > 1);
        lookDuringASync("await(1)", run -> run.await(1, Duration.ZERO));
        lookDuringASync("read(1)", run -> run.read(1).isPresent());
    }

    private void lookDuringASync(String call, Predicate<Run> sees) {
        String advice = "Write, then sync, and only then let read, end and await see the record.";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("apple");
            Faults faults = run.disk().faults();
            faults.holdSyncs(1);
            Caller<Boolean> writer = Caller.start(() -> run.tryAppend("berry"));
            writer.awaitOrDone(faults::holdsASync);
            Caller<Boolean> reader = Caller.start(() -> sees.test(run));
            reader.awaitBlocked();
            // A reader may also wait for the sync. It has then seen nothing.
            Moment during = run.now();
            boolean hasSeen = reader.isDone() && reader.result();
            faults.releaseSyncs();
            writer.result();
            reader.result();
            if (hasSeen) {
                during.history()
                        .say("While the sync runs, " + call + " shows a record at offset 1.");
                during.history().acknowledge(1, List.of("berry"));
                subject().verify(during.after(CUT), advice);
            }
        }
    }

    @Test
    void keepsWhatItShowsAfterAKill() {
        String advice =
                "A killed process may leave records that are written and not synced. Does open sync"
                        + " the file before it shows them?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            run.append("apple");
            run.keepMoments();
            run.append("berry");
            Optional<Moment> beforeTheSync =
                    run.moments().reversed().stream()
                            .filter(moment -> !moment.disk().unsyncedBytes().isEmpty())
                            .findFirst();
            try (Run next = subject().at(beforeTheSync.orElseGet(run::now).killed(), advice)) {
                next.open();
                subject().verify(next.now().after(CUT), advice);
            }
        }
    }

    @Test
    void syncsOnceForABatch() {
        try (Run run = subject().onNewDisk("Write all values of an append, and then sync once.")) {
            run.open();
            run.append("apple");
            long before = run.syncs();
            run.append(IntStream.range(0, 20).mapToObj(i -> value(i, 20)).toArray(String[]::new));
            long syncs = run.syncs() - before;
            if (syncs > 3) { // a format may need a second sync for a marker, or for a name
                throw run.story("One append of 20 values takes %s syncs.".formatted(syncs));
            }
        }
    }
}
