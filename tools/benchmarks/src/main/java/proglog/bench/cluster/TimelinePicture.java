package proglog.bench.cluster;

import java.util.List;
import java.util.Locale;
import proglog.bench.Figure;

/// Draws the figures of an [AppendTimeline] as SVG: a bar for each, the first over the whole width.
@SuppressWarnings("InlineFormatString") // the markup is easier to read by itself
final class TimelinePicture {

    private static final int LEFT = 400;
    private static final int WIDTH = 400;
    private static final int ROW = 26;
    private static final String HEAD =
            """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 920 %d" font-family="sans-serif" font-size="12">
            <rect width="100%%" height="100%%" fill="white"/>
            <g font-weight="bold">
            <text x="8" y="18">node: step (thread)</text>
            <text x="855" y="18" text-anchor="end">at µs</text>
            <text x="912" y="18" text-anchor="end">for µs</text>
            </g>
            """;
    private static final String BAR =
            """
            <g transform="translate(0 %d)">
            <path d="M8 0H912" stroke="#ddd"/>
            <text x="8" y="18">%s</text>
            <rect x="%.0f" y="6" width="%.0f" height="15" fill="#2f6fb3"/>
            <text x="855" y="18" text-anchor="end">%,.0f</text>
            <text x="912" y="18" text-anchor="end">%,.0f</text>
            </g>
            """;

    private TimelinePicture() {}

    static String of(List<Figure> steps) {
        double pixels = WIDTH / duration(steps.getFirst()); // for a microsecond
        StringBuilder svg =
                new StringBuilder(String.format(Locale.ROOT, HEAD, ROW * (steps.size() + 1)));
        int top = 0;
        for (Figure step : steps) {
            top += ROW;
            svg.append(
                    String.format(
                            Locale.ROOT,
                            BAR,
                            top,
                            step.question(),
                            LEFT + step.value() * pixels,
                            Math.max(1, duration(step) * pixels),
                            step.value(),
                            duration(step)));
        }
        return svg.append("</svg>\n").toString();
    }

    private static double duration(Figure step) {
        return step.details().getOrDefault(AppendTimeline.DURATION, 0.0);
    }
}
