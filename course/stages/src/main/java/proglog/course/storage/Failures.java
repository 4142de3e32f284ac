package proglog.course.storage;

import java.time.Duration;
import java.util.List;
import proglog.course.disk.Faults;
import proglog.course.disk.PowerCut;
import proglog.course.disk.PowerCut.Names;

/// Lets each sync of a few appends fail in turn, and fills the disk at each of their writes.
///
/// @param names what becomes of unsynced names in the power cut that follows
/// @param values are appended one by one
record Failures(Subject subject, Names names, List<String> values) {

    static final String FAILED_SYNC =
            "After a failed sync, a second one succeeds without the data. Does the append throw the"
                    + " IOException, and does the log reject every later append with one?";
    private static final String FULL_DISK =
            "A write may take only some of the bytes, and leaves half a frame. Do you repeat it"
                    + " while the buffer has bytes remaining? After a failed write, does the log"
                    + " reject appends with an IOException, and show only what it has synced?";

    void failEachSync() {
        for (int number = 1; failSync(number); ) {
            number++;
        }
    }

    /// Returns false if the appends make fewer syncs.
    private boolean failSync(int number) {
        try (Run run = subject.onNewDisk(FAILED_SYNC)) {
            run.open();
            run.append("first");
            Faults faults = run.disk().faults();
            faults.failSync(number);
            boolean wentOn = false;
            for (String value : values) {
                wentOn |= run.tryAppend(value) && faults.hasStruck();
            }
            if (!faults.hasStruck()) {
                return false;
            }
            wentOn |= run.tryAppend("later");
            verify(run, FAILED_SYNC);
            if (wentOn) {
                throw run.story("The log acknowledges an append after a sync has failed.");
            }
            return true;
        }
    }

    /// Kills a log that has the values, and lets each sync of the next `open` fail in turn.
    void failEachSyncOfOpen() {
        String advice =
                "What open has found may not be on the disk. Does open pass on the IOException of"
                        + " each sync that it makes?";
        Moment killed;
        try (Run run = subject.onNewDisk(advice)) {
            run.open();
            values.forEach(run::append);
            killed = run.now().killed();
        }
        for (int number = 1; ; number++) {
            try (Run run = subject.at(killed, advice)) {
                run.disk().faults().failSync(number);
                boolean isOpen = run.tryOpen();
                if (!run.disk().faults().hasStruck()) {
                    return;
                }
                if (isOpen) {
                    throw run.story("open returns a log although a sync has failed.");
                }
            }
        }
    }

    void fillUpAtEachWrite() {
        for (int number = 1; fillUp(number); ) {
            number++;
        }
    }

    /// Returns false if the appends make fewer writes.
    private boolean fillUp(int number) {
        try (Run run = subject.onNewDisk(FULL_DISK)) {
            run.open();
            run.append("first");
            Faults faults = run.disk().faults();
            faults.fillUp(number);
            for (int i = 0; i < values.size() && !faults.hasStruck(); i++) {
                run.tryAppend(values.get(i));
            }
            if (!faults.hasStruck()) {
                return false;
            }
            faults.makeRoom();
            run.history().say("Somebody makes room on the disk.");
            run.tryAppend("later");
            verify(run, FULL_DISK);
            try (Run next = subject.at(run.now().killed(), FULL_DISK)) {
                next.open();
                next.append("fresh");
                verify(next, FULL_DISK);
            }
            return true;
        }
    }

    /// What the log shows now must also survive a power cut.
    private void verify(Run run, String advice) {
        List<String> shown = run.verify();
        int end = shown.size();
        if (run.read(end).isPresent() || run.await(end, Duration.ZERO)) {
            run.history()
                    .say("end() is %s, but read or await finds a record there.".formatted(end));
            throw run.history()
                    .story(
                            "The log shows a record of an append that has failed.",
                            "A frame may be in the file and not be synced. Do read and await stop"
                                    + " at end()?");
        }
        Moment now = run.now();
        if (shown.size() > now.history().end()) {
            now.history().say("end() is " + shown.size() + ", and all records can be read.");
            now.history().acknowledge(0, shown);
        }
        subject.verify(now.after(PowerCut.losingBytes(names)), advice);
    }
}
