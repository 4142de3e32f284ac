package proglog.agent;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a number of bytes: `1048576`, `64MiB`, `1.5 GiB`, `64Mi`, or `10GB` in powers of 1,000.
///
/// `10G` is rejected: Java reads it in powers of 1,024, Kubernetes in powers of 1,000.
public final class ByteSize {

    private static final Pattern FORM =
            Pattern.compile(
                    "(\\d{1,25}|[1-9]\\d{0,2}(?:[,_]\\d{3}){1,6})"
                            + "(?: ?(?:b|bytes?)|(\\.\\d{1,9})? ?([kmgt])(ib|i|b))?");
    private static final String PREFIXES = "kmgt";

    private ByteSize() {}

    /// Throws an `IllegalArgumentException` if `text` is no size, an `ArithmeticException` if it is
    /// too large.
    public static long parse(String text) {
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException("'%s' is not a number of bytes".formatted(text));
        }
        String whole = parts.group(1).replaceAll("[,_]", "");
        if (parts.group(3) == null) {
            return Long.parseLong(whole);
        }
        BigDecimal unit =
                BigDecimal.valueOf(parts.group(4).equals("b") ? 1000 : 1024)
                        .pow(PREFIXES.indexOf(parts.group(3)) + 1);
        // Upwards, because 0 turns a limit off.
        return new BigDecimal(parts.group(2) == null ? whole : whole + parts.group(2))
                .multiply(unit)
                .setScale(0, RoundingMode.CEILING)
                .longValueExact();
    }
}
