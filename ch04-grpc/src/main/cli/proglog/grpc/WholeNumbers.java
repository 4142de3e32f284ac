package proglog.grpc;

import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Has commands read whole numbers as people and the console write them, `12345` or `12,345`, and
/// complain in plain words; picocli's own name Java's types.
public final class WholeNumbers {

    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}((,\\d{3})+|(_\\d{3})+)");

    private WholeNumbers() {}

    /// Changes the options of `line` and its commands, and returns it.
    public static CommandLine in(CommandLine line) {
        return line.registerConverter(Long.class, converter(Long::valueOf))
                .registerConverter(long.class, converter(Long::valueOf))
                .registerConverter(Integer.class, converter(Integer::valueOf))
                .registerConverter(int.class, converter(Integer::valueOf));
    }

    /// `text` without the marks between groups of three digits, if it is such a number.
    public static String ungrouped(String text) {
        String number = text.strip();
        return GROUPED.matcher(number).matches() ? number.replaceAll("[,_]", "") : number;
    }

    private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
        return text -> parse(text, parser);
    }

    private static <T> T parse(String text, Function<String, T> parser) {
        String number = ungrouped(text);
        try {
            return parser.apply(number);
        } catch (NumberFormatException _) {
            throw new TypeConversionException(
                    (number.matches("[-+]?\\d+")
                                    ? "'%s' has too many digits"
                                    : "'%s' is not a number")
                            .formatted(text));
        }
    }

    /// Reads a number of records, which cannot be negative.
    static final class Count implements ITypeConverter<Long> {

        @Override
        public Long convert(String text) {
            long count = parse(text, Long::valueOf);
            if (count < 0) {
                throw new TypeConversionException("'%s' is negative".formatted(text));
            }
            return count;
        }
    }
}
