package proglog.grpc;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import proglog.Bytes;
import proglog.FileFormat;

/// Warns when an input of `produce` plainly is not what the options say. It changes no record,
/// because any bytes may be meant as they are. It judges by the bytes that have arrived with the
/// first record, and never waits for more. Not thread-safe.
final class InputCheck {

    private static final int HEAD_BYTES = 4096;
    private static final int ENOUGH_LINES = 100; // to say that an endless input has no keys

    // These match the head with one character for each byte.
    private static final Pattern UTF_16 =
            Pattern.compile("\\xff\\xfe|\\xfe\\xff|([\\t-~]\\x00){4}|(\\x00[\\t-~]){4}");
    private static final Pattern UTF_8_MARK = Pattern.compile("\\xef\\xbb\\xbf");
    private static final Pattern ZERO_BYTE = Pattern.compile("[^\\x00]*+\\x00");
    private static final Pattern CRLF = Pattern.compile("[^\\n]*\\r\\n");
    private static final Pattern CR = Pattern.compile("[^\\r\\n]++\\r[^\\r\\n]++\\r[^\\n]*+\\z");
    private static final String RECORD =
            "\\{(\"partition\":\\d+,)?\"offset\":\\d+,\"appendedAt\":\"";
    private static final Pattern CONSUMED = Pattern.compile(RECORD);
    private static final Pattern CONSUMED_ENCODED = Pattern.compile(RECORD + "[^\\n]*,\"value\":");
    // A first line that only opens brackets, or that has the first element of an array.
    private static final Pattern JSON_DOCUMENT =
            Pattern.compile(
                    "(\\xef\\xbb\\xbf)?\\s*+([\\[{][\\[{ ]*+|\\[ *\\{[^\\n]*\\},) *\\r?\\n");
    private static final Pattern JSON_ARRAY = Pattern.compile("\\[ ?\\{ ?\"");
    // Names of columns, and then a row with a number.
    private static final Pattern CSV_HEADER =
            Pattern.compile(
                    "\"?[A-Za-z_][\\w .-]{0,40}\"?([,;\\t])(\"?[A-Za-z_][\\w .-]{0,40}\"?\\1){0,50}"
                            + "\"?[A-Za-z_][\\w .-]{0,40}\"?\\r?\\n"
                            + "(?=[^\\n]*\\1)([^\\n]*\\1)?\"?-?\\d[\\d.]*\"?(\\1|\\r?\\n)");

    /// What the options say of the input.
    ///
    /// @param delimiter ends a record; empty for a line feed
    /// @param keyDelimiter ends a key; empty if lines have no keys
    /// @param isJson whether each line is a record in JSON
    record Expected(Optional<Bytes> delimiter, Optional<Bytes> keyDelimiter, boolean isJson) {}

    private final Optional<Path> file;
    private final Expected expected;
    private final Consumer<String> warnings;
    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private long bytes;
    private long records;
    private int firstLength;
    private boolean hasKey;
    private boolean hasWarned;

    /// @param file empty for standard input
    InputCheck(Optional<Path> file, Expected expected, Consumer<String> warnings) {
        this.file = file;
        this.expected = expected;
        this.warnings = warnings;
    }

    /// `in`, from which the caller reads the records in blocks.
    InputStream watching(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] target, int at, int most) throws IOException {
                int count = super.read(target, at, most);
                if (count > 0) {
                    head.write(target, at, Math.min(count, HEAD_BYTES - head.size()));
                    bytes += count;
                }
                return count;
            }
        };
    }

    /// Examines the next `lines` before they are sent. Rejects a compressed file in place of JSON.
    void examine(List<Bytes> lines) {
        if (records == 0) {
            firstLength = lines.getFirst().length();
            mismatch().ifPresent(this::warn);
        }
        records += lines.size();
        if (lacksKeys()) {
            String delimiter = text(expected.keyDelimiter().orElseThrow());
            hasKey = lines.stream().anyMatch(line -> text(line).contains(delimiter));
            if (records >= ENOUGH_LINES) {
                warnOfMissingKeys();
            }
        }
    }

    /// Examines the input as a whole, after its last record.
    void end() {
        if (records > 0) {
            warnOfMissingKeys();
        }
        if (records != 1 || expected.isJson()) {
            return;
        }
        String text = head.toString(StandardCharsets.ISO_8859_1);
        if (expected.delimiter().isEmpty() && begins(text, JSON_ARRAY)) {
            warn(
                    "is a JSON array on one line, which becomes one record; for a record per"
                            + " element, pipe it through jq -c '.[]'");
        } else if (expected.delimiter().isPresent()
                && firstLength == bytes
                && text.strip().contains("\n")) {
            warn("does not contain the delimiter of -D, so all its lines become one record");
        }
    }

    private boolean lacksKeys() {
        return expected.keyDelimiter().isPresent() && !hasKey && !hasWarned;
    }

    private void warnOfMissingKeys() {
        if (lacksKeys()) {
            warn(
                    "has no line with the key delimiter '%s' so far, so whole lines become values; check -K"
                            .formatted(expected.keyDelimiter().orElseThrow().toUtf8()));
        }
    }

    private Optional<String> mismatch() {
        Optional<FileFormat> format = FileFormat.of(head.toByteArray());
        if (expected.isJson()) {
            if (format.isPresent()) {
                throw new IllegalArgumentException(
                        "%s is %s, not JSON; %s"
                                .formatted(name(), format.get().description(), use(format.get())));
            }
            return Optional.empty(); // the parser rejects everything else
        }
        if (format.isPresent()) {
            return Optional.of(
                    "is %s, and its raw bytes are split into records; %s, or --whole for one record"
                            .formatted(format.get().description(), use(format.get())));
        }
        String text = head.toString(StandardCharsets.ISO_8859_1);
        if (expected.delimiter().isPresent()) {
            return Optional.empty(); // the user has said where records end
        }
        return structure(text)
                .or(() -> expected.keyDelimiter().isEmpty() ? encoding(text) : keys(text))
                .or(() -> columns(text));
    }

    private String use(FileFormat format) {
        String pipe = format == FileFormat.BACKUP ? "" : " | proglog produce";
        return "use " + format.reader(file) + pipe;
    }

    private static Optional<String> structure(String text) {
        if (begins(text, CONSUMED_ENCODED)) {
            return Optional.of(
                    "is the output of consume --output json, and each line becomes a value as it"
                            + " is; to copy records, use consume -J and produce -J");
        }
        if (begins(text, CONSUMED)) {
            return Optional.of(
                    "is the output of consume -J, and is appended as text; to copy the records, use"
                            + " produce -J");
        }
        if (begins(text, JSON_DOCUMENT)) {
            return Optional.of(
                    "is JSON that spans several lines, and each line becomes a record; pipe it"
                            + " through jq -c . (for an array, jq -c '.[]'), or add --whole");
        }
        return Optional.empty();
    }

    // With a key delimiter, Utf8Input and KeyedLines convert or reject all of these.
    private static Optional<String> encoding(String text) {
        if (begins(text, UTF_16)) {
            return Optional.of(
                    "seems to be in UTF-16, and its raw bytes are split into records; pipe it"
                            + " through iconv -f UTF-16 -t UTF-8");
        }
        if (begins(text, ZERO_BYTE)) {
            return Optional.of(
                    "has zero bytes, and is split at each line feed; add --whole for one record,"
                            + " -D '\\0' to split at zero bytes, or -D '\\n' if this is intended");
        }
        if (begins(text, UTF_8_MARK)) {
            return Optional.of(
                    "begins with a byte-order mark, which becomes part of the first record; to drop"
                            + " it, pipe the input through tail -c +4"
                            + (begins(text, CRLF) ? "; for its CRLF, add -D '\\r\\n'" : ""));
        }
        if (begins(text, CRLF)) {
            return Optional.of(
                    "has lines that end in CRLF, and each record keeps the CR; add -D '\\r\\n' to"
                            + " drop it, or -D '\\n' if this is intended");
        }
        return begins(text, CR)
                ? Optional.of(
                        "has lines that end in CR alone, which become one record; add -D '\\r'")
                : Optional.empty();
    }

    private Optional<String> keys(String text) {
        String line = text.lines().findFirst().orElse("");
        int end = line.indexOf(text(expected.keyDelimiter().orElseThrow()));
        String key = line.substring(0, Math.max(0, end));
        if (key.startsWith("{\"") && !key.endsWith("}")) {
            return Optional.of(
                    "has lines of JSON, which -K cuts in two; put the key and a tab before each"
                            + " line and use -K '\\t', or see -J");
        }
        return key.startsWith("\"")
                ? Optional.of(
                        "has quoted fields, but -K does not parse CSV: the quotes stay in the key,"
                                + " and a delimiter between quotes ends it")
                : Optional.empty();
    }

    private static Optional<String> columns(String text) {
        return begins(text, CSV_HEADER)
                ? Optional.of(
                        "seems to begin with a CSV header, which becomes a record too; to skip it,"
                                + " pipe the input through tail -n +2")
                : Optional.empty();
    }

    private static boolean begins(String text, Pattern pattern) {
        return pattern.matcher(text).lookingAt();
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    private String name() {
        return file.map(Path::toString).orElse("the input");
    }

    // One warning for an input: a further one would mostly follow from the first.
    private void warn(String finding) {
        if (!hasWarned) {
            hasWarned = true;
            warnings.accept(name() + " " + finding);
        }
    }
}
