package proglog.course.storage;

import org.junit.jupiter.api.Test;
import proglog.course.disk.PowerCut.Names;
import proglog.course.http.LogRules;

/// Stage 3f: values stay on the disk, and an index finds them.
public abstract class IndexChecks extends StorageChecks {

    @Test
    void readsLittleFromTheDiskAndKeepsLittleInMemory() {
        new Budgets(subject(8 << 20)).requireCheapReads();
    }

    @Test
    void stillAppendsCheaply() {
        budgets().requireFewBytesForAnAppend();
        budgets().requireFewSyncs();
    }

    @Test
    void showsOnlyWhatIsBelowTheHighWaterMark() {
        lookDuringASync();
        new Failures(subject(), Names.ALL, FRUIT.subList(0, 2)).failEachSync();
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
