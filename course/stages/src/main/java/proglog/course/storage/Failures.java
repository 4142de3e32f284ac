package proglog.course.storage;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import proglog.course.disk.Faults;
import proglog.course.seeds.Draws;
import proglog.course.seeds.Move;
import proglog.course.storage.Life.Stage;

/// The moves of a [Life] in which the disk fails while the log appends.
record Failures(Life life, Draws draws) {

    static final String WENT_ON = "The log acknowledges an append after a sync has failed.";
    static final String FAILED_SYNC =
            "After a failed sync, a second one succeeds without the data. Does the append throw the"
                    + " IOException, and does the log reject every later append with one?";
    private static final String FULL_DISK =
            "A write may take only some of the bytes, and leaves half a frame. Do you repeat it"
                    + " while the buffer has bytes remaining? After a failed write, does the log"
                    + " reject appends with an IOException, and show only what it has synced?";
    private static final String WAITING =
            "When a write or a sync fails, every append of its group must throw an IOException, and"
                    + " so must those that wait for their turn. How do these threads learn of it?";

    void failASync() {
        Run run = life.run();
        Faults faults = run.disk().faults();
        life.advise(FAILED_SYNC);
        faults.failSync(draws.between(1, 3));
        boolean wentOn = append(faults::hasStruck);
        faults.failSync(0);
        if (faults.hasStruck()) {
            verify();
            run.require(!wentOn, WENT_ON);
            // Until the power fails, the page cache shows bytes that will never reach the disk.
            life.start(life.crashes().lost(run.now()));
        } else {
            life.retract(FAILED_SYNC);
        }
    }

    void fillTheDisk() {
        Faults faults = life.run().disk().faults();
        life.advise(FULL_DISK);
        faults.fillUp(draws.between(1, 4));
        var _ = append(faults::hasStruck);
        faults.makeRoom();
        if (faults.hasStruck()) {
            life.run().history().say("Somebody makes room on the disk.");
            goOn();
        } else {
            life.retract(FULL_DISK);
        }
    }

    void failARoll() {
        Run run = life.run();
        Faults faults = run.disk().faults();
        life.advise("Ignore only an AccessDeniedException. Else reject every later append.");
        if (draws.oneIn(2)) {
            faults.failNewFiles();
            run.history().say("Creating a file now fails with \"Too many open files\".");
        } else {
            faults.failFolders();
            run.history().say("Opening a directory now fails with \"Too many open files\".");
        }
        var _ = append(() -> true);
        if (!run.tryAppend(life.batch())) {
            faults.freeDescriptors();
            run.history().say("That works again.");
            run.require(!run.tryAppend(life.batch()), "The log goes on after a roll has failed.");
        }
        goOn();
    }

    // The log may reject the appends, or take them.
    private void goOn() {
        var _ = append(() -> true);
        verify();
        life.start(life.crashed(life.run().now()));
    }

    /// Returns whether an append was acknowledged after the disk had failed.
    private boolean append(BooleanSupplier hasFailed) {
        Run run = life.run();
        AtomicBoolean wentOn = new AtomicBoolean();
        Runnable alone =
                () -> {
                    boolean isTaken = run.tryAppend(life.batch());
                    run.requireTaken(isTaken || hasFailed.getAsBoolean());
                    wentOn.compareAndSet(false, isTaken && hasFailed.getAsBoolean());
                };
        Runnable together =
                () -> {
                    life.advise(WAITING);
                    boolean hadFailed = hasFailed.getAsBoolean();
                    List<Boolean> taken = Crowd.appendDuringASync(run, life.batches());
                    run.requireTaken(!taken.contains(false) || hasFailed.getAsBoolean());
                    wentOn.compareAndSet(false, hadFailed && taken.contains(true));
                };
        Move group = Move.of(life.has(Stage.GROUP_COMMIT) ? 6 : 1, together);
        draws.steps(4, Move.of(6, alone), group.when(() -> life.has(Stage.INDEX)));
        return wentOn.get();
    }

    /// What the log shows now must also survive a power cut. Then the log may be closed.
    private void verify() {
        Run run = life.run();
        List<String> shown = run.verify();
        int end = shown.size();
        String advice = run.advice() + "\n" + Crashes.SYNC;
        run.advise("A frame may be written and not synced. Do read and await stop at end()?");
        if (run.read(end).isPresent() || run.await(end, Duration.ZERO)) {
            throw run.story("end() is %s, but read or await finds a record there.".formatted(end));
        }
        if (end > run.history().end()) {
            run.history().say("end() is " + end + ", and all records can be read.");
            run.history().acknowledge(0, shown);
        }
        life.crashes().subject().verify(life.crashes().lost(run.now()), advice);
        if (draws.oneIn(2)) {
            var _ = run.tryStop();
        }
    }

    /// Lets each sync of an `open` at that moment fail in turn.
    static void failEachSyncOfOpen(Subject subject, Moment moment) {
        String advice =
                "What open has found may not be on the disk. Does open pass on the IOException of"
                        + " each sync that it makes?";
        for (int number = 1; ; number++) {
            try (Run run = subject.at(moment, advice)) {
                run.disk().faults().failSync(number);
                boolean isOpen = run.tryOpen();
                if (!run.disk().faults().hasStruck()) {
                    return;
                }
                run.require(!isOpen, "open returns a log although a sync has failed.");
            }
        }
    }
}
