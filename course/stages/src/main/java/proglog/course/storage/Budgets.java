package proglog.course.storage;

import static proglog.course.storage.StorageChecks.value;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/// What the lesson lets an append and a read cost. Each stage that rebuilds them asks again.
record Budgets(Subject subject) {

    private static final int RECORDS = 1024;
    private static final int VALUE_BYTES = 4096;
    private static final int MOST_BYTES = 128 << 10;
    private static final int MOST_SYNCS = 3; // a format may need one for a marker, or for a name
    private static final String INDEX =
            "Keep the position of each frame, in open and in append. Then read only that frame,"
                    + " with channel.read(buffer, position).";

    void requireFewBytesForAnAppend() {
        try (Run run = subject.onNewDisk("Does append read or write the earlier records again?")) {
            run.open();
            run.append(Collections.nCopies(64, value(0, VALUE_BYTES)).toArray(String[]::new));
            long bytes = Cost.ofAnAppend(run, "apple").bytes();
            if (bytes > MOST_BYTES) {
                throw run.story(
                        "To append five bytes, the log reads and writes %s KiB. At most 128 are allowed."
                                .formatted(bytes >> 10));
            }
        }
    }

    void requireFewSyncs() {
        for (int values : List.of(1, 20, 500)) {
            try (Run run =
                    subject.onNewDisk("Write all values of an append, and then sync once.")) {
                run.open();
                Cost cost =
                        Cost.ofAnAppend(
                                run, Collections.nCopies(values, "apple").toArray(String[]::new));
                if (cost.syncs() > MOST_SYNCS) {
                    throw run.story(
                            "One append takes %s syncs, for a batch of %s."
                                    .formatted(cost.syncs(), values));
                }
                if (cost.idleSyncs() > 0) {
                    throw run.story(
                            "An append syncs a file or a directory that has not changed since its"
                                    + " last sync.");
                }
            }
        }
    }

    void requireCheapReads() {
        try (Run run = subject.onNewDisk(INDEX)) {
            run.open();
            fill(run);
            requireAnIndex(run);
            run.stop();
            run.openUnread();
            requireAnIndex(run);
            requireASmallCache(run);
        }
    }

    static void fill(Run run) {
        for (int i = 0; i < RECORDS; i += 2) {
            run.append(value(i, VALUE_BYTES), value(i + 1, VALUE_BYTES));
        }
    }

    private static void requireAnIndex(Run run) {
        run.disk().takeBytesRead();
        long total = 0;
        long syncs = run.syncs();
        for (int i = 0; i < RECORDS; i++) {
            long offset = (i * 389L + 700) % RECORDS; // each once, in no order
            run.verify(offset);
            int bytes = run.disk().takeBytesRead();
            total += bytes;
            if (bytes > MOST_BYTES) {
                run.history()
                        .say("read(%s) reads %s KiB from the disk.".formatted(offset, bytes >> 10));
                throw run.story("To find a record of 4 KiB, the log reads more than 128 KiB.");
            }
        }
        if (run.syncs() - syncs > MOST_SYNCS) {
            throw run.story("The log syncs when it is only read.");
        }
        if (total < RECORDS * VALUE_BYTES / 2) {
            run.history()
                    .say(
                            "All 4 MiB of records are read, and %s KiB come from the disk."
                                    .formatted(total >> 10));
            throw run.story("The log keeps its values in memory, so it cannot outgrow the heap.");
        }
    }

    // Of 1.5 MiB that were just read, a cache of 1 MiB lacks a third.
    private static void requireASmallCache(Run run) {
        LongStream.range(0, 384).forEach(run::verify);
        run.disk().takeBytesRead();
        LongStream.range(0, 384).forEach(run::verify);
        int bytes = run.disk().takeBytesRead();
        if (bytes < 512 << 10) {
            run.history()
                    .say(
                            "The same 1.5 MiB of records are read twice. The second time, %s KiB come from the disk."
                                    .formatted(bytes >> 10));
            throw run.story("The log caches more than 1 MiB of values.");
        }
    }
}
