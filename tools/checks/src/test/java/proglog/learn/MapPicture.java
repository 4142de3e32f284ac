package proglog.learn;

import java.util.List;

/// Draws the map of the course as SVG: below each chapter's title, a line of stages for each way.
/// For one thread only.
final class MapPicture {

    private static final String STYLES =
            """
            .main { stroke: #0b5cad; fill: #0b5cad } .full { stroke: #b3540a; fill: #b3540a }
            .trip { stroke: #6e7781; fill: #fff } line { stroke-width: 5 }
            line.trip { stroke-width: 2; stroke-dasharray: 3 3 } .stage { font-size: 13px }
            .on-main, .on-full { fill: #fff }
            """;

    private static final int TRUNK = 36;
    private static final int LEFT = 64;
    private static final int ROW = 31;
    private static final int GAP = 12;

    private final CourseMap map;
    private final Svg svg = new Svg();
    private int x = LEFT;
    private int y = 24;

    private MapPicture(CourseMap map) {
        this.map = map;
    }

    static String of(CourseMap map) {
        return new MapPicture(map).draw();
    }

    private String draw() {
        List<Stage> main = map.on(CourseMap.MAIN);
        List<Stage> more = map.on(CourseMap.FULL);
        legend(
                "main",
                "main road: %s stages, about %s; it leads to your own Raft cluster, and a broker on it"
                        .formatted(main.size(), map.time(main)));
        legend(
                "full",
                "full road: %s stages and about %s more".formatted(more.size(), map.time(more)));
        legend("trip", "side trips");
        y += 20;
        List<Chapter> chapters = map.stages().stream().map(Stage::chapter).distinct().toList();
        chapters.stream().filter(chapter -> !chapter.followsTheExam()).forEach(this::chapter);
        svg.line("main", TRUNK, y, TRUNK, y + ROW + GAP);
        station("main", y, "★", "the exam: your cluster under load and faults");
        y += ROW + GAP;
        chapters.stream().filter(Chapter::followsTheExam).forEach(this::chapter);
        station("main", y, "★", "your bank keeps its total while you kill its nodes");
        return svg.document(
                "The map of the course: the main road, the full road and the side trips",
                STYLES,
                y + ROW);
    }

    private void legend(String style, String words) {
        svg.line(style, TRUNK - 15, y, TRUNK + 15, y);
        svg.text("", LEFT, y, words);
        y += 24;
    }

    private void chapter(Chapter chapter) {
        int top = y;
        nextRow();
        stages("main", in(chapter, CourseMap.MAIN));
        stages("full", in(chapter, CourseMap.FULL));
        map.sideTrips().forEach(trip -> stages("trip", in(chapter, trip)));
        y += ROW + GAP;
        svg.line("main", TRUNK, top, TRUNK, y);
        station(
                in(chapter, CourseMap.MAIN).isEmpty() ? "full" : "main",
                top,
                String.valueOf(chapter.number()),
                chapter.title());
    }

    private void station(String style, int middle, String sign, String title) {
        svg.box(style, TRUNK - 15, middle - 15, 30, 30, 15);
        svg.text("middle bold on-" + style, TRUNK, middle, sign);
        svg.text("bold", LEFT, middle, title);
    }

    private List<Stage> in(Chapter chapter, String way) {
        return map.on(way).stream().filter(stage -> stage.chapter().equals(chapter)).toList();
    }

    // A way shares a row with the one before it only if it fits there as a whole.
    private void stages(String style, List<Stage> stages) {
        makeRoom(stages.stream().mapToInt(stage -> width(stage) + GAP).sum());
        for (Stage stage : stages) {
            int width = width(stage);
            makeRoom(width + GAP);
            if (!stage.equals(stages.getFirst())) {
                svg.line(style, x - GAP, y, x, y);
            }
            svg.box(style, x, y - 12, width, 24, 12);
            svg.text("stage middle on-" + style, x + width / 2, y - 1, stage.shortName());
            x += width + GAP;
        }
    }

    private void makeRoom(int width) {
        if (x > LEFT && x + width > Svg.WIDTH) {
            nextRow();
        }
    }

    private void nextRow() {
        x = LEFT;
        y += ROW;
    }

    private static int width(Stage stage) {
        return 7 * stage.shortName().length() + 20;
    }
}
