package proglog.grpc.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;
import proglog.Bytes;

/// The options that say which lines a command appends, and how it prints their offsets. Not
/// thread-safe.
public final class ProduceOptions {

    private static final Bytes LINE_FEED = Bytes.utf8("\n");
    private static final Path STANDARD_INPUT = Path.of("-");
    private static final int LONGEST_ESCAPE = 6; // bytes of JSON for one byte of a value

    /// Where a record ends; by default at each line feed.
    static final class Division {

        @Option(
                names = {"-D", "--delimiter"},
                paramLabel = "<text>",
                converter = DelimiterConverter.class,
                description = {
                    "The separator between records, instead of a line feed: any text,"
                            + " or \\t \\0 \\r\\n \\x1e."
                })
        private Optional<Bytes> delimiter = Optional.empty();

        @Option(
                names = "--whole",
                description = "Append each file, or all of the input, as one record.")
        private boolean isWhole;
    }

    /// Reads the option `--delimiter`.
    static final class DelimiterConverter implements ITypeConverter<Bytes> {

        @Override
        public Bytes convert(String text) {
            if (text.isEmpty()) {
                throw new TypeConversionException(
                        "the delimiter is empty; to append a file as one record, use" + " --whole");
            }
            try {
                return Escapes.decode(text);
            } catch (IllegalArgumentException mistake) {
                throw new TypeConversionException(String.valueOf(mistake.getMessage()));
            }
        }
    }

    @Parameters(
            paramLabel = "<file>",
            description =
                    "Files to read, one after the other; '-' is standard input, which is"
                            + " the default.")
    private List<Path> files = List.of();

    @Option(
            names = "--output",
            paramLabel = "offsets|ranges|none",
            description =
                    "Print the offset of each record, only the ranges at the end, or nothing."
                        + " Default: offsets; on a terminal with words, and ranges when there are"
                        + " many.")
    private Optional<OffsetPrinter.Format> format = Optional.empty();

    @ArgGroup private Division division = new Division();

    private Optional<Bytes> keyDelimiter = Optional.empty();
    private boolean isJson;
    private Consumer<String> warnings = _ -> {};

    /// Takes the lines of the input.
    @FunctionalInterface
    public interface LineSender {

        /// Sends `lines`, without their line feeds. Returns false when sending more is pointless.
        boolean send(List<Bytes> lines) throws InterruptedException;
    }

    /// No options: the lines of standard input.
    public ProduceOptions() {}

    /// The total size of the files; 0 for standard input. Fails if one of them cannot be read.
    public long size() throws IOException {
        long size = 0;
        for (Path file : files) {
            if (isStandardInput(file)) {
                continue;
            }
            if (Files.notExists(file)) {
                throw new IOException("no file " + file);
            }
            if (Files.isDirectory(file)) {
                throw new IOException(
                        "%1$s is a directory; name its files, as in %1$s/*".formatted(file));
            }
            if (!Files.isReadable(file)) {
                throw new IOException("%s cannot be read".formatted(file));
            }
            size += Files.size(file);
        }
        return size;
    }

    /// Reads the input as text, in whose lines `delimiter` ends a key.
    void expectKeys(Bytes delimiter) {
        keyDelimiter = Optional.of(delimiter);
    }

    /// Reads the input as text, whose lines may be longer than the records that they describe.
    void expectJson() {
        isJson = true;
    }

    /// Tells `warnings` of an input that does not fit the options.
    void warnTo(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /// Gives `sender` all lines of the files, or of `standardInput` if there are none.
    public void sendLines(InputStream standardInput, LineSender sender)
            throws IOException, InterruptedException {
        if (files.isEmpty()) {
            var _ = sendAll(standardInput, Optional.empty(), sender);
        }
        for (Path file : files) {
            boolean goesOn =
                    isStandardInput(file)
                            ? sendAll(standardInput, Optional.empty(), sender)
                            : sendAll(file, sender);
            if (!goesOn) {
                return;
            }
        }
    }

    private static boolean isStandardInput(Path file) {
        return file.equals(STANDARD_INPUT) && Files.notExists(file);
    }

    private boolean sendAll(Path file, LineSender sender) throws IOException, InterruptedException {
        AtomicLong sent = new AtomicLong();
        try (InputStream in = Files.newInputStream(file)) {
            return sendAll(
                    in,
                    Optional.of(file),
                    lines -> {
                        sent.addAndGet(lines.size());
                        return sender.send(lines);
                    });
        } catch (IllegalArgumentException reason) {
            throw files.size() == 1
                    ? reason
                    : new IllegalArgumentException(
                            "%s (%s %s of %s)"
                                    .formatted(reason.getMessage(), unit(), sent.get() + 1, file),
                            reason);
        }
    }

    private boolean sendAll(InputStream in, Optional<Path> file, LineSender sender)
            throws IOException, InterruptedException {
        return keyDelimiter.isEmpty()
                ? split(isJson ? Utf8Input.of(in) : in, file, sender)
                : split(
                        Utf8Input.of(in),
                        file,
                        new KeyedLines(keyDelimiter.get(), hasLines(), sender));
    }

    private boolean split(InputStream in, Optional<Path> file, LineSender sender)
            throws IOException, InterruptedException {
        if (division.isWhole) {
            byte[] whole = in.readNBytes(LineReader.LONGEST + 1);
            if (whole.length > LineReader.LONGEST) {
                throw LineReader.tooLong();
            }
            return sender.send(List.of(Bytes.wrap(whole)));
        }
        int longest = LineReader.LONGEST * (isJson ? LONGEST_ESCAPE : 1);
        String name = file.map(Path::toString).orElse("the input");
        InputCheck check =
                new InputCheck(
                        hasLines() && !isJson, // its parser rejects what does not fit
                        keyDelimiter,
                        finding -> warnings.accept(name + " " + finding));
        LineReader lines = new LineReader(in, division.delimiter.orElse(LINE_FEED), longest);
        List<Bytes> next = lines.next();
        while (!next.isEmpty()) {
            check.examine(next);
            if (!sender.send(next)) {
                return false;
            }
            next = lines.next();
        }
        check.end();
        return true;
    }

    /// The failure of a command whose record was rejected, counted from 1.
    public IllegalArgumentException refused(long number, IllegalArgumentException reason) {
        return new IllegalArgumentException(
                "%s %s was rejected: %s".formatted(unit(), number, reason.getMessage()), reason);
    }

    /// What a message calls a record of the input.
    String unit() {
        return hasLines() ? "line" : "record";
    }

    private boolean hasLines() {
        return division.delimiter.isEmpty() && !division.isWhole;
    }

    /// Whether the output tells which records were appended.
    boolean printsOffsets() {
        return !format.equals(Optional.of(OffsetPrinter.Format.none));
    }

    /// Prints offsets to `out`, the standard output.
    public OffsetPrinter printer(OutputStream out) {
        return new OffsetPrinter(
                format.orElseGet(() ->
                        Terminal.isTerminal(1)
                                ? OffsetPrinter.Format.brief
                                : OffsetPrinter.Format.offsets),
                out);
    }
}
