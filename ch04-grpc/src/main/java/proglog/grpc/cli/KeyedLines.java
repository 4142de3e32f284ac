package proglog.grpc.cli;

import java.util.List;
import proglog.Bytes;

/// Takes lines in which a key will be looked for, and keeps what Windows adds to text out of their
/// keys and values. Not thread-safe.
///
/// Each line is examined, because the input may be several files that were joined.
final class KeyedLines implements ProduceOptions.LineSender {

    private static final Bytes MARK = Bytes.utf8("\uFEFF");

    private final Bytes delimiter;
    private final boolean mayEndInCr;
    private final ProduceOptions.LineSender next;
    private boolean hasBegun;

    /// @param delimiter ends the key of a line
    /// @param mayEndInCr whether lines were split at line feeds, so that a last `\r` is of a `\r\n`
    /// @param next gets the lines
    KeyedLines(Bytes delimiter, boolean mayEndInCr, ProduceOptions.LineSender next) {
        this.delimiter = delimiter;
        this.mayEndInCr = mayEndInCr;
        this.next = next;
    }

    @Override
    public boolean send(List<Bytes> lines) throws InterruptedException {
        if (mayEndInCr && !hasBegun && lines.size() == 1 && hasKeyAfterCr(lines.getFirst())) {
            throw new IllegalArgumentException(
                    "the lines of the input seem to end in \\r"
                            + " alone: add -D '\\r', or -D '\\n' if that is part of a value");
        }
        hasBegun = true;
        return next.send(lines.stream().map(this::clean).toList());
    }

    // A file of an old Macintosh looks like one line.
    private boolean hasKeyAfterCr(Bytes line) {
        String text = line.toUtf8();
        int cr = text.indexOf('\r');
        return cr >= 0 && text.indexOf(delimiter.toUtf8(), cr + 1) >= 0;
    }

    private Bytes clean(Bytes line) {
        int length = line.length();
        int start =
                length >= MARK.length() && line.slice(0, MARK.length()).equals(MARK)
                        ? MARK.length()
                        : 0;
        int end =
                mayEndInCr && length > start && line.byteAt(length - 1) == '\r'
                        ? length - 1
                        : length;
        return end - start == length ? line : line.slice(start, end - start);
    }
}
