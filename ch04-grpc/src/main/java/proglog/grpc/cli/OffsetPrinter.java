package proglog.grpc.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import proglog.OffsetRange;

/// Prints the offsets of what was appended. Not thread-safe.
public final class OffsetPrinter {

    /// What is printed.
    enum Format {
        /// Each offset.
        offsets,
        /// At the end, which offsets.
        ranges,
        /// For a terminal: each offset, with words that say what the numbers are. When there are
        /// many, the ranges at the end stand for those after the first.
        brief,
        /// Nothing.
        none
    }

    private static final int BRIEF_LIMIT = 100;

    private final Format format;
    private final OutputStream out;
    private final Map<OptionalInt, OffsetRange> ranges =
            new TreeMap<>(Comparator.comparingInt(partition -> partition.orElse(0)));
    private long count;

    OffsetPrinter(Format format, OutputStream out) {
        this.format = format;
        this.out = out;
    }

    /// Prints `offsets`, which may be of several records, with the `partition` before each offset
    /// or range.
    void print(OptionalInt partition, OffsetRange offsets) throws IOException {
        if (offsets.size() == 0) {
            return;
        }
        OffsetRange before = ranges.put(partition, offsets);
        if (before != null && before.next() == offsets.first()) {
            ranges.put(partition, new OffsetRange(before.first(), offsets.next()));
        } else if (before != null) {
            endRange(partition, before);
        }
        long each =
                switch (format) {
                    case offsets -> offsets.size();
                    case brief -> Math.clamp(BRIEF_LIMIT - count, 0, offsets.size());
                    case ranges, none -> 0;
                };
        for (long offset = offsets.first(); offset < offsets.first() + each; offset++) {
            line(partition, "offset", Long.toString(offset));
        }
        count += offsets.size();
    }

    /// Writes buffered output.
    public void flush() throws IOException {
        out.flush();
    }

    /// Ends the last range.
    public void end() throws IOException {
        for (var range : ranges.entrySet()) {
            endRange(range.getKey(), range.getValue());
        }
        out.flush();
    }

    private void endRange(OptionalInt partition, OffsetRange range) throws IOException {
        if (format == Format.ranges || (format == Format.brief && count > BRIEF_LIMIT)) {
            line(partition, "offsets", range.toString());
        }
    }

    private void line(OptionalInt partition, String name, String text) throws IOException {
        String start = partition.isPresent() ? partition.getAsInt() + " " : "";
        if (format == Format.brief) {
            start = (start.isEmpty() ? "" : "partition " + start.strip() + ", ") + name + " ";
        }
        out.write((start + text + "\n").getBytes(StandardCharsets.US_ASCII));
    }
}
