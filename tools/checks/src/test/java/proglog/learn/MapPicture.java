package proglog.learn;

import java.util.List;
import java.util.Map;

/// Draws the map of the course as SVG: a line for each chapter, a station for each stage, and a
/// label for each side trip. For one thread only.
final class MapPicture {

    private static final Map<Integer, String> CHAPTERS =
            Map.of(
                    1, "a log in memory",
                    3, "files",
                    4, "gRPC",
                    5, "security",
                    6, "telemetry",
                    7, "membership",
                    8, "Raft",
                    9, "clients",
                    10, "a cluster");

    private static final int WIDTH = 900;
    private static final int TRUNK = 170;
    private static final int TOP = 104;
    private static final int ROW = 52;
    private static final int STEP = 44;

    private final CourseMap map;
    private final StringBuilder lines = new StringBuilder();
    private final StringBuilder stations = new StringBuilder(); // drawn over the lines

    private MapPicture(CourseMap map) {
        this.map = map;
    }

    static String of(CourseMap map) {
        return new MapPicture(map).draw();
    }

    private String draw() {
        legend();
        int y = TOP;
        for (Chapter chapter : map.stages().stream().map(Stage::chapter).distinct().toList()) {
            chapter(chapter, y);
            y += ROW;
        }
        line("main", TRUNK, TOP, TRUNK, y);
        text("name", TRUNK - 22, y, "the exam");
        station("main", TRUNK, y, "★");
        text("", TRUNK + 28, y, "your cluster under load and faults, and an open problem");
        return head(y + 36) + lines + stations + "</svg>\n";
    }

    private static String head(int height) {
        return """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" role="img">
        <title>The map of the course: the main road, the full road and the side trips</title>
        <style>
        text { font: 14px system-ui, sans-serif; fill: #1f2328; dominant-baseline: central }
        .main { stroke: #0b5cad; fill: #0b5cad } .full { stroke: #b3540a; fill: #b3540a }
        .trip { stroke: #6e7781; fill: #fff } line { stroke-width: 6; stroke-linecap: round }
        line.trip { stroke-width: 2; stroke-dasharray: 2 5 } rect.trip { stroke-width: 1.5 }
        .stage { font-size: 12px; font-weight: 600; fill: #fff; text-anchor: middle }
        .name { text-anchor: end } .label { font-size: 12px; text-anchor: middle }
        </style>
        <rect width="%1$s" height="%2$s" rx="8" fill="#fff"/>
        """
                .formatted(WIDTH, height);
    }

    private void legend() {
        List<Stage> main = map.on(CourseMap.MAIN);
        List<Stage> more = map.on(CourseMap.FULL);
        line("main", 24, 24, 60, 24);
        text(
                "",
                72,
                24,
                "main road: %s stages, about %s; it ends with your own cluster outliving its leader"
                        .formatted(main.size(), map.time(main)));
        line("full", 24, 52, 60, 52);
        text(
                "",
                72,
                52,
                "full road: %s stages and about %s more".formatted(more.size(), map.time(more)));
        line("trip", 424, 52, 460, 52);
        text("", 472, 52, "side trips; each chapter's numbered tasks are one, too");
    }

    private void chapter(Chapter chapter, int y) {
        text("name", TRUNK - 22, y, chapter.number() + " · " + CHAPTERS.get(chapter.number()));
        int x = stages("main", in(chapter, CourseMap.MAIN), TRUNK, y);
        x = stages("full", in(chapter, CourseMap.FULL), x, y) + STEP / 2;
        for (String trip : map.sideTrips()) {
            List<Stage> stages = in(chapter, trip);
            if (!stages.isEmpty()) {
                String last = stages.size() > 1 ? "–" + stages.getLast().id() : "";
                x = trip(stages.getFirst().id() + last + " " + trip, x, y);
            }
        }
    }

    private List<Stage> in(Chapter chapter, String way) {
        return map.on(way).stream().filter(stage -> stage.chapter().equals(chapter)).toList();
    }

    // Returns where the line ends.
    private int stages(String style, List<Stage> stages, int from, int y) {
        int x = from;
        for (Stage stage : stages) {
            line(style, x, y, x + STEP, y);
            x += STEP;
            station(style, x, y, stage.id());
        }
        return x;
    }

    private int trip(String label, int from, int y) {
        int left = from + 18;
        int width = 7 * label.length() + 16;
        line("trip", from - 6, y, left, y);
        stations.append(
                "<rect class=\"trip\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"26\" rx=\"13\"/>\n"
                        .formatted(left, y - 13, width));
        text("label", left + width / 2, y, label);
        return left + width;
    }

    private void station(String style, int x, int y, String name) {
        stations.append(
                "<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"16\"/>\n".formatted(style, x, y));
        text("stage", x, y, name);
    }

    private void line(String style, int x1, int y1, int x2, int y2) {
        lines.append(
                "<line class=\"%s\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>\n"
                        .formatted(style, x1, y1, x2, y2));
    }

    private void text(String style, int x, int y, String words) {
        stations.append(
                "<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n".formatted(style, x, y, words));
    }
}
