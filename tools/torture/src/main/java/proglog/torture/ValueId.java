package proglog.torture;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import proglog.Bytes;

/// Identifies a value, and determines its content. Immutable.
///
/// @param writer the writer's number
/// @param operation counts the appends of that writer
/// @param index position in the batch
record ValueId(int writer, int operation, int index) {

    /// The writer whose values have some KiB, so that segments fill and retention has work.
    static final int LARGE = 5;

    private static final Pattern TEXT =
            Pattern.compile("w(\\d{1,4})-(\\d{1,9})-(\\d{1,4})(?::(.*))?");
    private static final Pattern APPEND = Pattern.compile("\\bw(\\d{1,4})-(\\d{1,9})\\b");
    private static final int PADDINGS = 211;

    /// The value: its id, and padding of varying length.
    Bytes value() {
        int padding = (operation * 31 + index * 7 + writer) % PADDINGS * (writer == LARGE ? 16 : 1);
        String letter = String.valueOf((char) ('a' + (operation + index) % 26));
        String text = padding == 0 ? toString() : this + ":" + letter.repeat(padding);
        return Bytes.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// The id of `value`, if a writer could have sent it.
    static Optional<ValueId> of(Bytes value) {
        String text = new String(value.toByteArray(), StandardCharsets.US_ASCII);
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        ValueId id =
                new ValueId(
                        Integer.parseInt(matcher.group(1)),
                        Integer.parseInt(matcher.group(2)),
                        Integer.parseInt(matcher.group(3)));
        return id.value().equals(value) ? Optional.of(id) : Optional.empty();
    }

    /// The first value of the first append that `text` names.
    static Optional<ValueId> firstIn(String text) {
        return APPEND.matcher(text)
                .results()
                .findFirst()
                .map(found ->
                        new ValueId(
                                Integer.parseInt(found.group(1)),
                                Integer.parseInt(found.group(2)),
                                0));
    }

    @Override
    public String toString() {
        return "w%s-%s-%s".formatted(writer, operation, index);
    }
}
