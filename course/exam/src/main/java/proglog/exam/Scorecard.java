package proglog.exam;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import proglog.bench.Samples;

/// The results of a [Race] as the reader sees them. Immutable.
///
/// @param results the reader's first
/// @param isSecure whether all clusters have mutual TLS and an ACL, as production always has
record Scorecard(List<Race.Result> results, boolean isSecure) {

    static final String MODEL = "model answer";
    static final String PRODUCTION = "production";

    private static final String COLUMNS = "%-14s %26s %26s %22s";

    boolean isComplete() {
        return results.stream().allMatch(result -> result.failure().isEmpty());
    }

    List<String> lines() {
        String many = Load.CALLERS + " clients";
        List<String> lines = new ArrayList<>();
        lines.add(format(COLUMNS, "", many, many, "1 client"));
        lines.add(format(COLUMNS, "", "appends/s", "p99 latency, ms", "p50 latency, ms"));
        results.forEach(result -> lines.add(row(result)));
        lines.add("");
        lines.add(
                "Each figure is the median of the turns, with the lowest and the highest behind"
                        + " it.");
        results.forEach(result -> remark(result).ifPresent(lines::add));
        return lines;
    }

    private static String row(Race.Result result) {
        return format(
                COLUMNS,
                result.name(),
                cell(result, "%,.0f", Race.Turn::appendsPerSecond),
                cell(result, "%,.0f", Race.Turn::p99Millis),
                cell(result, "%.1f", Race.Turn::aloneMillis));
    }

    private static String cell(
            Race.Result result, String number, ToDoubleFunction<Race.Turn> figure) {
        return result.failure().isPresent()
                ? "-"
                : spread(number, Samples.of(result.turns(), figure));
    }

    private static String spread(String number, Samples samples) {
        return format(
                "# (# to #)".replace("#", number), samples.median(), samples.min(), samples.max());
    }

    private Optional<String> remark(Race.Result result) {
        Race.Result own = results.getFirst();
        if (result.failure().isPresent()) {
            return result.failure()
                    .map(why -> format("The cluster '%s' has dropped out: %s", result.name(), why));
        }
        if (result.equals(own) || own.failure().isPresent()) {
            return Optional.empty();
        }
        if (result.name().equals(PRODUCTION) && !isSecure) {
            return Optional.of(
                    "Only production has mutual TLS and an ACL here; --secure compares it on equal"
                            + " terms.");
        }
        return Optional.of(comparison(own, result));
    }

    // Two turns of one round have had nearly the same machine.
    private static String comparison(Race.Result own, Race.Result other) {
        Samples ratios =
                Samples.of(
                        IntStream.range(0, own.turns().size())
                                .mapToDouble(round ->
                                        own.turns().get(round).appendsPerSecond()
                                                / other.turns().get(round).appendsPerSecond())
                                .toArray());
        return format(
                "Your appends/s are %s times those of '%s'%s.",
                spread("%.2f", ratios),
                other.name(),
                ratios.min() <= 1 && ratios.max() >= 1 ? ", which is no clear difference" : "");
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not depend on the annotation
    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }
}
