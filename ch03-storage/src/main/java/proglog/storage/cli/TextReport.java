package proglog.storage.cli;

import java.io.PrintWriter;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.OffsetRange;
import proglog.ProducerSequence;
import proglog.storage.Frame;
import proglog.storage.SealedStore;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;
import proglog.text.VisibleText;

/// A report as text, for people. Not thread-safe.
final class TextReport implements Report {

    private static final int SHOWN_BYTES = 1024;

    private final PrintWriter out;
    private final ReportFilter filter;

    TextReport(PrintWriter out, ReportFilter filter) {
        this.out = out;
        this.filter = filter;
    }

    @Override
    public void begin(Path directory, Optional<String> holder) {
        holder.ifPresent(process ->
                print(
                        "note: %s may have this log open: what it is writing can look torn"
                                .formatted(process)));
    }

    @Override
    public void sealed(SealedStore store) {
        print(
                "%s  the latest record of each key in %s, %s"
                        .formatted(
                                SealedStore.NAME, store.offsets(), counted(store.size(), "byte")));
    }

    @Override
    public void segment(SegmentFiles files, StoreHeader header) {
        if (filter.frames()) {
            print(
                    String.format(
                            Locale.ROOT,
                            "%s  version %s, base %s, log 0x%016x, epoch %s",
                            files.store().getFileName(),
                            StoreHeader.VERSION,
                            header.base(),
                            header.logId(),
                            header.epoch()));
        }
    }

    @Override
    public void frame(Frame frame) {
        if (!filter.shows(frame)) {
            return;
        }
        print(
                String.format(
                        Locale.ROOT,
                        "  position %s, %s, %s, %s, synced %s, checksum 0x%08x ok%s%s",
                        frame.position(),
                        counted(frame.end() - frame.position(), "byte"),
                        contents(frame),
                        frame.time(),
                        frame.synced(),
                        frame.checksum(),
                        producer(frame.sequence()),
                        frame.hasMore() ? ", batch continues" : ""));
        for (LogRecord record : filter.records(frame)) {
            out.println("    offset " + record.offset() + "  " + show(record.value()));
            filter.nested().accept(record, this::nested);
        }
    }

    private void nested(NestedRecord record) {
        out.print(
                "      message "
                        + record.offset()
                        + "  key "
                        + quote(record.key())
                        + "  value "
                        + quote(record.value()));
        record.headers()
                .forEach(header ->
                        out.print(
                                "  "
                                        + quote(Bytes.utf8(header.getKey()))
                                        + "="
                                        + quote(header.getValue())));
        out.println();
    }

    private static String quote(Bytes bytes) {
        return bytes.isNull() ? "null" : show(bytes);
    }

    // UTF-8 as quoted text, anything else in hexadecimal. Long values are shortened.
    private static String show(Bytes value) {
        Bytes shown = value.slice(0, Math.min(value.length(), SHOWN_BYTES));
        String cut =
                shown.length() < value.length() ? "... (%s bytes)".formatted(value.length()) : "";
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(shown.asByteBuffer());
            return '"' + VisibleText.literal(text.toString()) + '"' + cut;
        } catch (CharacterCodingException _) {
            return "0x" + HexFormat.of().formatHex(shown.toByteArray()) + cut;
        }
    }

    private static String contents(Frame frame) {
        return frame.count() == 0
                ? "sync marker"
                : "offsets " + new OffsetRange(frame.firstOffset(), frame.nextOffset());
    }

    private static String producer(ProducerSequence sequence) {
        return sequence.isNone()
                ? ""
                : ", producer %s sequence %s".formatted(sequence.producer(), sequence.sequence());
    }

    @Override
    public void finding(Finding finding) {
        print(finding.kind().text() + ": " + finding);
    }

    @Override
    public void segmentEnd(SegmentSummary summary) {
        print(
                "%s  %s, %s in %s, %s; index: %s of %s%s"
                        .formatted(
                                summary.files().store().getFileName(),
                                summary.offsets(),
                                counted(summary.records(), "record"),
                                counted(summary.frames(), "frame"),
                                counted(summary.bytes(), "byte"),
                                summary.indexEntries(),
                                counted(summary.dataFrames(), "entry", "entries"),
                                summary.sealed() ? ", sealed" : ""));
    }

    @Override
    public void end(Verification verification) {
        print(
                "%s: %s, %s at offsets %s"
                        .formatted(
                                verification.verdict().name().toLowerCase(Locale.ROOT),
                                counted(verification.segments().size(), "segment"),
                                counted(verification.records(), "record"),
                                verification.offsets()));
    }

    private static String counted(long number, String what) {
        return counted(number, what, what + "s");
    }

    private static String counted(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /// Escapes the line: the names and the content of files may contain control characters.
    private void print(String line) {
        out.println(VisibleText.literal(line));
    }
}
