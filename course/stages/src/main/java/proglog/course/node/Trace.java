package proglog.course.node;

import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The spans of one trace, from several processes. Immutable.
record Trace(List<Part> spans) {

    private static final String NO_PARENT = "00000000";
    // As LocalTelemetry prints a span.
    private static final Pattern LINE =
            Pattern.compile("trace (\\w+) +span (\\w+) +parent (\\w+) +([\\d.]+) ms +(.+)\\R");

    /// A span of the process `where`, with the first eight digits of its ids.
    record Part(String where, String id, String parent, double millis, String name) {

        static Part of(String where, SpanData span) {
            return new Part(
                    where,
                    span.getSpanId().substring(0, 8),
                    span.getParentSpanId().substring(0, 8),
                    (span.getEndEpochNanos() - span.getStartEpochNanos()) / 1e6,
                    span.getName());
        }

        /// Those of the trace `traceId` in what a node has printed.
        static List<Part> in(String output, String where, String traceId) {
            return LINE.matcher(output)
                    .results()
                    .filter(line -> traceId.startsWith(line.group(1)))
                    .map(line ->
                            new Part(
                                    where,
                                    line.group(2),
                                    line.group(3),
                                    Double.parseDouble(line.group(4)),
                                    line.group(5)))
                    .toList();
        }
    }

    /// The processes with a span `apply` that descends from the first span.
    List<String> appliers() {
        return below(NO_PARENT)
                .filter(span -> span.name().equals("apply"))
                .map(Part::where)
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<Part> below(String parent) {
        return children(parent).flatMap(span -> Stream.concat(Stream.of(span), below(span.id())));
    }

    private Stream<Part> children(String parent) {
        return spans.stream().filter(span -> span.parent().equals(parent));
    }

    /// The tree, with each span indented below its parent.
    List<String> lines() {
        return lines(NO_PARENT, "").toList();
    }

    private Stream<String> lines(String parent, String indent) {
        return children(parent)
                .flatMap(span -> {
                    String line =
                            String.format(
                                    Locale.ROOT,
                                    "%-6s %7.1f ms  %s%s",
                                    span.where(),
                                    span.millis(),
                                    indent,
                                    span.name());
                    return Stream.concat(Stream.of(line), lines(span.id(), indent + "  "));
                });
    }
}
