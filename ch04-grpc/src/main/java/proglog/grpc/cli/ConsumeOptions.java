package proglog.grpc.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import proglog.Bytes;
import proglog.CommitLog;
import proglog.LogCursor;
import proglog.LogRecord;
import proglog.OffsetOutOfRangeException;
import proglog.OffsetRange;

/// The options that say which records a command prints, and how. Not thread-safe.
public final class ConsumeOptions {

    /// How a record is printed.
    public enum Format {
        /// The value alone.
        raw,
        /// Offset, time and value in base64, as JSON.
        json,
        /// The same with the value as text if it is text.
        readable
    }

    /// Where to begin: at an offset, at a time or near the end; by default with the first record.
    static final class Start {

        @Option(
                names = "--from",
                paramLabel = "<offset>",
                description = "Begin at this offset; in a topic, in each partition.")
        private Optional<Long> offset = Optional.empty();

        @Option(
                names = "--since",
                paramLabel = "<time>",
                converter = PastTime.class,
                description =
                        "Begin with the first record appended at this time or later: 10m, 1h30m or"
                            + " 3d ago, 8:30, today, yesterday, 2026-11-20, '2026-11-20 08:30', or"
                            + " seconds or milliseconds since 1970.")
        private Optional<Instant> time = Optional.empty();

        @Option(
                names = "--tail",
                converter = CountConverter.class,
                paramLabel = "<n>",
                description = "Begin with the last <n> records; in a topic, of each partition.")
        private Optional<Long> last = Optional.empty();
    }

    /// How records are printed: in one of the formats, or as a template says.
    static final class Layout {

        @Option(
                names = "--output",
                paramLabel = "raw|json|readable",
                description = {
                    "raw: only the value, one per line. json: the offset, the time, and"
                            + " the value in base64. readable: JSON with the value as text, or in"
                            + " base64 if the value is not text. Default: raw."
                })
        private Format format = Format.raw;

        @Option(names = "-J", description = "The same as --output readable.")
        private boolean isReadable;

        @Option(
                names = {"-f", "--format"},
                paramLabel = "<text>",
                converter = TemplateConverter.class,
                description = {
                    "Print this template for each record: %%s value, %%S value size,"
                            + " %%o offset, %%p partition, %%d append time, %%T append time in"
                            + " milliseconds since 1970, %%k key, %%K key size, %%h headers, and"
                            + " the escapes \\n \\t \\x1f. The size of null is -1."
                })
        private Optional<RecordTemplate> template = Optional.empty();
    }

    /// Reads a number of records, which cannot be negative.
    static final class CountConverter implements ITypeConverter<Long> {

        @Override
        public Long convert(String text) {
            long count;
            try {
                count = Long.parseLong(text);
            } catch (NumberFormatException _) {
                throw new TypeConversionException("'%s' is not a number".formatted(text));
            }
            if (count < 0) {
                throw new TypeConversionException("'%s' is negative".formatted(text));
            }
            return count;
        }
    }

    /// Reads the option `--format`.
    static final class TemplateConverter implements ITypeConverter<RecordTemplate> {

        @Override
        public RecordTemplate convert(String text) {
            try {
                return RecordTemplate.parse(text);
            } catch (IllegalArgumentException mistake) {
                throw new TypeConversionException(String.valueOf(mistake.getMessage()));
            }
        }
    }

    @ArgGroup private Start start = new Start();

    @Option(
            names = "--count",
            converter = CountConverter.class,
            paramLabel = "<n>",
            description = "Stop after this many records. Default: at the end of the log.")
    private long count = Long.MAX_VALUE;

    @Option(names = "--follow", description = "At the end of the log, wait for new records.")
    private boolean follows;

    @ArgGroup private Layout layout = new Layout();

    @Option(
            names = "--null",
            paramLabel = "<text>",
            description =
                    "Print this in place of a null value, key or header value. Default: NULL for"
                            + " values, nothing for keys; in JSON, null.")
    private Optional<String> nullText = Optional.empty();

    private Function<LogRecord, ShownRecord> shown = ShownRecord::of;

    /// No options: all records of the log, their values alone.
    public ConsumeOptions() {}

    /// Prints what `shown` makes of each record.
    public void showAs(Function<LogRecord, ShownRecord> shown) {
        this.shown = shown;
    }

    /// Whether a place to begin at was given.
    public boolean hasStart() {
        return start.offset.isPresent() || start.time.isPresent() || start.last.isPresent();
    }

    /// The offset in `log` to begin at; empty when none was given.
    public Optional<Long> start(CommitLog log) {
        return start.last.isPresent() ? tail(log.offsets()) : offsetOrTime(log);
    }

    private Optional<Long> offsetOrTime(CommitLog log) {
        return start.time.map(log::offsetAt).or(() -> start.offset);
    }

    private Optional<Long> tail(OffsetRange there) {
        return start.last.map(n -> there.next() - Math.clamp(n, 0, there.size()));
    }

    /// The offset to begin at in `log`, which has the records `there`. Fails if that is past the
    /// end, unless the command waits for more records.
    public long first(CommitLog log, OffsetRange there) {
        long first = tail(there).or(() -> offsetOrTime(log)).orElse(there.first());
        if (first > there.next() && !follows) {
            throw new OffsetOutOfRangeException(first, there);
        }
        return first;
    }

    /// Prints the records of `cursor` to `out`, from `first` on, up to the end of `there` or
    /// without end. Runs `written` after each time that `out` has been flushed.
    public void print(
            LogCursor cursor, long first, OffsetRange there, OutputStream out, Runnable written)
            throws IOException, InterruptedException {
        Output output = output(out);
        long end = follows ? Long.MAX_VALUE : there.next();
        try {
            long position = first;
            output.awaitRecords();
            while (position < end && !output.isComplete()) {
                LogRecord record = cursor.next();
                position = record.offset() + 1; // a compacted log has gaps
                output.print(shown.apply(record), OptionalInt.empty());
                if (!cursor.isReady()) {
                    output.flush();
                    WaitNotice.waitFor("the position to be saved");
                    written.run();
                    output.awaitRecords();
                }
            }
        } finally {
            output.flush();
        }
        WaitNotice.waitFor("the position to be saved");
        written.run();
        WaitNotice.end();
    }

    /// Prints to `out`, for a caller that reads the records itself.
    public Output output(OutputStream out) {
        return new Output(
                layout.template
                        .map(template -> new RecordPrinter(template, out))
                        .orElseGet(() -> new RecordPrinter(format(), out)));
    }

    /// Prints and counts records as these options say.
    public final class Output {

        private final RecordPrinter printer;
        private final Optional<Bytes> nullAs = nullText.map(Escapes::decode);
        private final Instant since = start.time.orElse(Instant.MIN); // may lie ahead
        private long printed;

        private Output(RecordPrinter printer) {
            this.printer = printer;
        }

        /// Prints `record` unless it is too old. Only the record of a topic has a `partition`.
        public void print(ShownRecord record, OptionalInt partition) throws IOException {
            WaitNotice.end();
            if (!record.record().appendedAt().isBefore(since)) {
                printer.print(nullAs.map(record::withNullAs).orElse(record), partition);
                printed++;
            }
        }

        /// Whether the requested number of records is printed.
        public boolean isComplete() {
            return printed >= count;
        }

        /// Writes buffered output.
        public void flush() throws IOException {
            WaitNotice.end();
            printer.flush();
        }

        /// The caller is about to wait for the next record.
        public void awaitRecords() {
            if (follows) {
                WaitNotice.idleUntil("new records");
            } else {
                WaitNotice.waitFor("the next record");
            }
        }
    }

    /// How many of the last records to begin with, if that was given.
    public Optional<Long> lastRecords() {
        return start.last;
    }

    /// The largest number of records to print.
    public long count() {
        return count;
    }

    /// Whether to wait for more at the end of the log.
    public boolean follows() {
        return follows;
    }

    /// How to print a record, unless there is a template.
    public Format format() {
        return layout.isReadable ? Format.readable : layout.format;
    }
}
