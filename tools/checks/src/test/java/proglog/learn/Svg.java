package proglog.learn;

/// A picture of boxes, lines and words. Later shapes cover earlier ones. For one thread only.
final class Svg {

    static final int WIDTH = 840;

    private final StringBuilder shapes = new StringBuilder();

    void box(String style, int x, int y, int width, int height, int radius) {
        shapes.append(
                "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"%s\"/>\n"
                        .formatted(style, x, y, width, height, radius));
    }

    void line(String style, int x1, int y1, int x2, int y2) {
        shapes.append(
                "<line class=\"%s\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>\n"
                        .formatted(style, x1, y1, x2, y2));
    }

    /// @param y the middle of the line of text
    void text(String style, int x, int y, String words) {
        shapes.append(
                "<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n"
                        .formatted(
                                style, x, y + 5, words.replace("&", "&amp;").replace("<", "&lt;")));
    }

    String document(String title, String styles, int height) {
        return """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" role="img">
        <title>%3$s</title>
        <style>
        text { font-family: system-ui, sans-serif; font-size: 14px; fill: #1f2328 }
        .middle { text-anchor: middle } .end { text-anchor: end } .bold { font-weight: 600 }
        %4$s</style>
        <rect width="%1$s" height="%2$s" rx="8" fill="#fff"/>
        %5$s</svg>
        """
                .formatted(WIDTH, height, title, styles, shapes);
    }
}
