package proglog.storage.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import proglog.Bytes;
import proglog.LogRecord;
import proglog.storage.Frame;
import proglog.storage.SealedStore;
import proglog.storage.SegmentFiles;
import proglog.storage.StoreHeader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A report for programs: one JSON object per line, with its `type` first. Not thread-safe.
final class JsonReport implements Report {

    private final PrintWriter out;
    private final ReportFilter filter;

    JsonReport(PrintWriter out, ReportFilter filter) {
        this.out = out;
        this.filter = filter;
    }

    private static ObjectNode line(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    @Override
    public void begin(Path directory, Optional<String> holder) {
        ObjectNode line = line("log").put("directory", directory.toString());
        holder.ifPresent(process -> line.put("holder", process));
        out.println(line);
    }

    @Override
    public void sealed(SealedStore store) {
        out.println(
                line("compacted")
                        .put("firstOffset", store.offsets().first())
                        .put("nextOffset", store.offsets().next())
                        .put("bytes", store.size()));
    }

    @Override
    public void segment(SegmentFiles files, StoreHeader header) {
        out.println(
                line("segment")
                        .put("store", name(files.store()))
                        .put("version", StoreHeader.VERSION)
                        .put("base", header.base())
                        .put("logId", String.format(Locale.ROOT, "0x%016x", header.logId()))
                        .put("epoch", header.epoch()));
    }

    @Override
    public void frame(Frame frame) {
        if (!filter.shows(frame)) {
            return;
        }
        ObjectNode line =
                line("frame")
                        .put("position", frame.position())
                        .put("bytes", frame.end() - frame.position())
                        .put("firstOffset", frame.firstOffset())
                        .put("nextOffset", frame.nextOffset())
                        .put("time", frame.time().toString())
                        .put("synced", frame.synced())
                        .put("checksum", String.format(Locale.ROOT, "0x%08x", frame.checksum()))
                        .put("batchGoesOn", frame.hasMore());
        if (!frame.sequence().isNone()) {
            line.put("producer", frame.sequence().producer());
            line.put("sequence", frame.sequence().sequence());
        }
        out.println(line);
        for (LogRecord found : filter.records(frame)) {
            out.println(
                    line("record")
                            .put("offset", found.offset())
                            .put("time", found.appendedAt().toString())
                            .put("value", base64(found.value())));
            filter.nested().accept(found, this::nested);
        }
    }

    private void nested(NestedRecord record) {
        ObjectNode line =
                line("message")
                        .put("offset", record.offset())
                        .put("key", base64(record.key()))
                        .put("value", base64(record.value()));
        var headers = line.putArray("headers");
        record.headers()
                .forEach(header ->
                        headers.addObject()
                                .put("name", header.getKey())
                                .put("value", base64(header.getValue())));
        out.println(line);
    }

    private static @Nullable String base64(Bytes bytes) {
        return bytes.isNull() ? null : Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    @Override
    public void finding(Finding finding) {
        out.println(
                line("finding")
                        .put("kind", finding.kind().text())
                        .put("file", name(finding.file()))
                        .put("position", finding.damage().position())
                        .put("expected", finding.damage().expected())
                        .put("found", finding.damage().found())
                        .put("consequence", finding.consequence()));
    }

    @Override
    public void segmentEnd(SegmentSummary summary) {
        ObjectNode line =
                line("segment end")
                        .put("store", name(summary.files().store()))
                        .put("firstOffset", summary.offsets().first())
                        .put("nextOffset", summary.offsets().next())
                        .put("records", summary.records())
                        .put("frames", summary.frames())
                        .put("bytes", summary.bytes());
        summary.firstTime().ifPresent(time -> line.put("firstTime", time.toString()));
        summary.lastTime().ifPresent(time -> line.put("lastTime", time.toString()));
        out.println(
                line.put("dataFrames", summary.dataFrames())
                        .put("indexEntries", summary.indexEntries())
                        .put("sealed", summary.sealed()));
    }

    @Override
    public void end(Verification verification) {
        out.println(
                line("end")
                        .put("verdict", verification.verdict().name().toLowerCase(Locale.ROOT))
                        .put("segments", verification.segments().size())
                        .put("records", verification.records())
                        .put("firstOffset", verification.offsets().first())
                        .put("nextOffset", verification.offsets().next())
                        .put("findings", verification.findings().size()));
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }
}
