package proglog.grpc.cli;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import proglog.Bytes;

/// Warns of bytes that an editor does not show but that `produce` stores, and of keys that are
/// missing or in quotes. It changes no record, because any bytes may be meant as they are. An input
/// gets one warning at most. Not thread-safe.
final class InputCheck {

    private static final int ENOUGH_LINES = 100; // to say that an endless input has no keys
    private static final String ZERO_BYTES =
            "has zero bytes, so it is not UTF-8 text; convert or decompress it, add --whole for one"
                    + " record, or add -D '\\n' if this is intended";

    private final boolean hasLines;
    private final Optional<Bytes> keyDelimiter;
    private final Consumer<String> warnings;
    private long records;
    private boolean hasKey;
    private boolean hasWarned;

    /// @param hasLines false if the user has said where records end
    /// @param keyDelimiter ends a key; empty if lines have no keys
    /// @param warnings gets a sentence without its subject, the input
    InputCheck(boolean hasLines, Optional<Bytes> keyDelimiter, Consumer<String> warnings) {
        this.hasLines = hasLines;
        this.keyDelimiter = keyDelimiter;
        this.warnings = warnings;
    }

    /// Examines the next `lines` before they are sent.
    void examine(List<Bytes> lines) {
        if (keyDelimiter.isPresent()) {
            examineKeyed(lines, text(keyDelimiter.get()));
        } else if (hasLines && records == 0) {
            examineFirst(text(lines.getFirst()));
        }
        records += lines.size();
        if (records >= ENOUGH_LINES) {
            end();
        }
    }

    /// Examines the input as a whole, after its last record.
    void end() {
        if (keyDelimiter.isPresent() && records > 0 && !hasKey) {
            warn(
                    "has no line with the key delimiter '%s' so far, so whole lines become values; check -K"
                            .formatted(keyDelimiter.get().toUtf8()));
        }
    }

    // KeyedLines drops byte-order marks and the CR of CRLF.
    private void examineKeyed(List<Bytes> lines, String delimiter) {
        boolean expectsNoZero = hasLines && !delimiter.contains("\0");
        for (Bytes line : lines) {
            String text = text(line);
            hasKey = hasKey || text.contains(delimiter);
            if (expectsNoZero && text.contains("\0")) {
                warn(ZERO_BYTES);
            }
        }
        if (hasLines && records == 0 && text(lines.getFirst()).startsWith("\"")) {
            warn(
                    "begins with a quote, but -K does not parse CSV: the quotes stay in the key,"
                            + " and a delimiter between quotes ends it");
        }
    }

    private void examineFirst(String line) {
        if (line.startsWith("\377\376") || line.startsWith("\376\377")) {
            warn(
                    "begins with the byte-order mark of UTF-16, and its raw bytes are split into"
                            + " records; pipe it through iconv -f UTF-16 -t UTF-8");
        } else if (line.contains("\0")) {
            warn(ZERO_BYTES);
        } else if (line.startsWith("\357\273\277")) {
            warn(
                    "begins with a byte-order mark, which becomes part of the first record; to drop"
                            + " it, pipe the input through tail -c +4"
                            + (line.endsWith("\r") ? "; for its CRLF, add -D '\\r\\n'" : ""));
        } else if (line.indexOf('\r') != line.lastIndexOf('\r')) {
            warn("has several CRs in its first line; if its lines end in CR alone, add -D '\\r'");
        } else if (line.endsWith("\r")) {
            warn(
                    "has lines that end in CRLF, and each record keeps the CR; add -D '\\r\\n' to"
                            + " drop it, or -D '\\n' if this is intended");
        }
    }

    // One character for each byte.
    private static String text(Bytes bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private void warn(String finding) {
        if (!hasWarned) {
            hasWarned = true;
            warnings.accept(finding);
        }
    }
}
