package proglog.storage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import proglog.Batch;
import proglog.Bytes;
import proglog.Deadline;
import proglog.OffsetRange;
import proglog.ProducerSequence;
import proglog.storage.DirectoryLock;
import proglog.storage.LocalDisk;
import proglog.storage.LogFixture;
import proglog.storage.SealedStore;
import proglog.storage.SegmentedLog;
import proglog.storage.ThreeSegments;

/// What `dump` and `verify` show of the parts that later chapters add to a log, and of a log in
/// use.
final class ReportTest {

    private static final NestedRecord MESSAGE =
            new NestedRecord(
                    70, Bytes.NULL, Bytes.utf8("v"), List.of(Map.entry("h", Bytes.utf8("x"))));

    private final Path directory;

    ReportTest(@TempDir Path directory) {
        this.directory = ThreeSegments.write(directory).directory();
    }

    private int run(Writer out, String words) {
        CommandLine command = LogCommand.commandLine((_, nested) -> nested.accept(MESSAGE));
        List<String> arguments = new ArrayList<>(List.of(words.split(" ")));
        arguments.add(directory.toString());
        return command.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(Writer.nullWriter()))
                .execute(arguments.toArray(String[]::new));
    }

    private String output(int exitCode, String words) {
        StringWriter out = new StringWriter();
        assertThat(run(out, words)).as("%s", out).isEqualTo(exitCode);
        return out.toString();
    }

    private Path compact() throws IOException {
        Path file = directory.resolve(SealedStore.NAME);
        try (SealedStore.Writer writer = SealedStore.Writer.create(file)) {
            var _ = writer.append(Bytes.utf8("kept"));
            writer.seal(new OffsetRange(2, 5), Bytes.utf8("summary"));
        }
        return file;
    }

    @Test
    void showsTheCompactedPart() throws IOException {
        long size = Files.size(compact());

        assertThat(output(0, "dump --records"))
                .contains(
                        "compacted  the latest record of each key in [2, 5), %s bytes"
                                .formatted(size),
                        "\"kept\"");
        assertThat(output(0, "verify --output json"))
                .contains(
                        "{\"type\":\"compacted\",\"firstOffset\":2,\"nextOffset\":5,\"bytes\":%s}"
                                .formatted(size));
    }

    @Test
    void findsCorruptionInTheCompactedPart() throws IOException {
        LogFixture.flip(compact(), (int) SealedStore.START + SealedStore.OVERHEAD);

        assertThat(output(1, "verify")).contains("damage: compacted, position 32");
    }

    @Test
    void showsTheMessagesInsideARecord() {
        assertThat(output(0, "dump --records --to 1").lines())
                .contains("      message 70  key null  value \"v\"  \"h\"=\"x\"");
        assertThat(output(0, "dump --records --to 1 --output json").lines())
                .contains(
                        "{\"type\":\"message\",\"offset\":70,\"key\":null,\"value\":\"dg==\",\"headers\":[{\"name\":\"h\",\"value\":\"eA==\"}]}");
    }

    @Test
    void showsTheProducerOfABatch() {
        try (SegmentedLog log = SegmentedLog.open(directory, ThreeSegments.CONFIG)) {
            log.append(
                    new Batch(List.of(Bytes.utf8("a")), new ProducerSequence(42, 0)),
                    Deadline.never());
        }

        assertThat(output(0, "dump")).containsOnlyOnce(", producer 42 sequence 0");
        assertThat(output(0, "dump --output json"))
                .containsOnlyOnce("\"producer\":42,\"sequence\":0")
                .contains("\"position\":32,\"bytes\":67,")
                .contains("\"firstTime\":\"1970-01-01T00:00:00Z\",\"lastTime\":\"1970-");
    }

    @Test
    void namesTheProcessThatHasTheLogOpen() {
        try (var _ = SegmentedLog.open(directory, ThreeSegments.CONFIG)) {
            assertThat(output(0, "verify --output json"))
                    .contains("\"holder\":\"" + DirectoryLock.self());
        }
    }

    @Test
    void namesAnotherProcessOnlyWhileItLives() throws IOException {
        Path lock = directory.resolve(DirectoryLock.NAME);
        String alive = "process %s on a".formatted(ProcessHandle.current().pid());

        Files.writeString(lock, alive);
        assertThat(LogDirectory.holder(directory)).contains(alive);

        Files.writeString(lock, "process 999999999 on a");
        assertThat(LogDirectory.holder(directory)).isEmpty();
    }

    @Test
    void onlyADumpFailsIfItsOutputIsLost() throws IOException {
        Writer closed = Writer.nullWriter();
        closed.close();

        assertThat(run(closed, "dump")).isEqualTo(3);
        assertThat(run(closed, "verify")).isZero();
    }

    @Test
    void dumpsOnlyTheSegmentsOfARange() {
        assertThat(output(0, "dump --from 3 --to 6"))
                .contains("3.store")
                .doesNotContain("0.store", "6.store");
        assertThat(output(2, "dump --from 7")).doesNotContain("position 32");
    }

    @Test
    void isTheSameBehindTheProgressLine() throws IOException {
        compact();
        LogFixture.flip(LogFixture.store(directory, 3), 161);

        assertThat(report(true)).contains("compacted", "damage").isEqualTo(report(false));
    }

    private String report(boolean withProgress) throws IOException {
        StringWriter out = new StringWriter();
        Report report =
                new TextReport(
                        new PrintWriter(out),
                        new ReportFilter(true, true, Verification.ALL, (_, _) -> {}));
        LogVisitor visitor =
                withProgress
                        ? new VerificationProgress(report, new PrintWriter(Writer.nullWriter()))
                        : report;
        report.end(Verification.of(new LocalDisk(), directory, Verification.ALL, visitor));
        return out.toString();
    }
}
