package proglog.course.storage;

import java.util.Optional;
import org.junit.jupiter.api.Test;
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
        lookDuringASync();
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
        budgets().requireFewSyncs();
    }
}
