package proglog.course.storage;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import proglog.course.http.LogRules;

/// Stage 3f: values stay on the disk, and an index finds them.
public abstract class IndexChecks extends StorageChecks {

    static final int RECORDS = 1024;
    static final int VALUE_BYTES = 4096;

    private static final int MOST_BYTES_FOR_A_READ = 128 << 10;
    private static final String INDEX =
            "Keep the position of each frame, in open and in append. Then read only that frame,"
                    + " with channel.read(buffer, position).";

    @Test
    void readsLittleFromTheDiskAndKeepsLittleInMemory() {
        try (Run run = subject(2 * RECORDS * VALUE_BYTES).onNewDisk(INDEX)) {
            run.open();
            fill(run);
            requireAnIndex(run);
            run.stop();
            run.open();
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
        for (int i = 0; i < RECORDS; i++) {
            long offset = (i * 389L + 700) % RECORDS; // each once, in no order
            run.verify(offset);
            int bytes = run.disk().takeBytesRead();
            total += bytes;
            if (bytes > MOST_BYTES_FOR_A_READ) {
                run.history()
                        .say("read(%s) reads %s KiB from the disk.".formatted(offset, bytes >> 10));
                throw run.story("To find a record of 4 KiB, the log reads more than 128 KiB.");
            }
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

    @Test
    void indexesManyRecords() {
        holdManyRecords(16 << 20);
    }

    @Test
    void appendsAtTheEndAfterARead() {
        String advice = "Does a read move the position of the channel at which append writes?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            for (String value : FRUIT) {
                run.append(value);
                run.verify(0);
                run.history().say("read(0) returns \"apple\".");
            }
            run.verify();
            subject().verify(run.now().killed(), advice);
        }
    }

    @Test
    void verifiesWhatItReads() {
        String advice =
                "A bit can flip at any time. Does read verify the length and the checksum, and"
                        + " throw an IOException if they are wrong?";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            FRUIT.subList(0, 3).forEach(run::append);
            run.stop();
            new Damage(subject(), run.now(), advice).flipBitsWhileOpen();
        }
    }

    @Test
    void readsWhileOthersAppend() {
        Crowd.appendAndRead(
                subject(),
                "Is the index safe for many threads? Does each read name its own position?");
    }

    @Test
    void guardsItsIndexAgainstReaders() {
        SharedCollections.check(subject(), FRUIT);
    }

    @Test
    void repeatsShortReads() {
        transferInParts();
    }

    @Test
    void reportsAFileThatEndsTooSoon() {
        String advice =
                "channel.read returns -1 at the end of the file. Throw an IOException then.";
        try (Run run = subject().onNewDisk(advice)) {
            run.open();
            FRUIT.forEach(run::append);
            run.stop();
            new Damage(subject(), run.now(), advice).shortenFilesWhileOpen();
        }
    }

    @Test
    void stillKeepsTheRulesOfChapter1() throws Exception {
        asInChapter1(LogRules.values());
    }
}
