package proglog.learn;

import java.util.List;

/// Draws the system that a reader builds, as it stands in one chapter: a client, three nodes, and
/// their layers. Only the chapters of the full road show its layers. For one thread only.
final class SystemPicture {

    /// @param isLinked whether it talks to the same layer of the other nodes
    private record Layer(int chapter, String name, String job, boolean isLinked) {}

    private static final Layer CLIENT =
            new Layer(9, "client", "finds the node in charge, and retries", false);
    private static final List<Layer> LAYERS =
            List.of(
                    new Layer(5, "security", "decides who may do what", false),
                    new Layer(4, "service", "takes calls from the network", false),
                    new Layer(6, "telemetry", "counts and times the calls", false),
                    new Layer(7, "gossip", "knows which nodes are alive", true),
                    new Layer(8, "Raft", "agrees on one order of records", true),
                    new Layer(1, "log", "numbers the records", false),
                    new Layer(3, "files", "keep records after a power cut", false));
    private static final Layer BROKERS_CLIENT =
            new Layer(Course.LAST_PART, "client", "produces, consumes and commits", false);
    private static final List<Layer> BROKER =
            List.of(
                    new Layer(
                            Course.LAST_PART,
                            "coordinator",
                            "keeps groups and transactions",
                            false),
                    new Layer(Course.LAST_PART, "catalogue", "knows where each log is", false),
                    new Layer(Course.LAST_PART, "partitions", "share the records by key", false),
                    new Layer(8, "Raft", "runs once for each log", true),
                    LAYERS.getLast());
    private static final int CHAPTER_OF_NODES = 10;

    private static final String STYLES =
            """
            rect.new { fill: #ffe08a; stroke: #9a6700; stroke-width: 3 }
            rect.built { fill: #dcecfb; stroke: #0b5cad }
            rect.later { fill: #fff; stroke: #8c959f; stroke-dasharray: 4 4 }
            line { stroke-width: 3 } line.new { stroke: #9a6700 } line.built { stroke: #0b5cad }
            line.later { stroke: #8c959f; stroke-width: 1.5; stroke-dasharray: 4 4 }
            text.later { fill: #656d76 } .small { font-size: 13px }
            """;

    private static final int MARGIN = 18;
    private static final int NODE = 252;
    private static final int STEP = 276;
    private static final int PADDING = 12;
    private static final int TOP = 112;
    private static final int HEAD = 36;
    private static final int BOX = 48;
    private static final int ROW = 56;

    private final int chapter;
    private final List<Layer> layers;
    private final Svg svg = new Svg();

    private SystemPicture(int chapter, List<Layer> layers) {
        this.chapter = chapter;
        this.layers = layers;
    }

    static String of(CourseMap map, Chapter chapter) {
        List<Integer> main =
                map.on(CourseMap.MAIN).stream().map(stage -> stage.chapter().number()).toList();
        List<Layer> shown =
                LAYERS.stream()
                        .filter(layer ->
                                main.contains(layer.chapter()) || !main.contains(chapter.number()))
                        .toList();
        return new SystemPicture(chapter.number(), chapter.followsTheExam() ? BROKER : shown)
                .draw();
    }

    private String draw() {
        int height = HEAD + ROW * layers.size() + 4;
        for (int node = 0; node < 3; node++) {
            node(node, height);
        }
        Layer client = chapter == Course.LAST_PART ? BROKERS_CLIENT : CLIENT;
        layer(client, state(client.chapter()), (Svg.WIDTH - STEP) / 2, MARGIN, STEP);
        int y = TOP + height + 24;
        svg.text(
                "middle",
                Svg.WIDTH / 2,
                y,
                chapter == Course.LAST_PART
                        ? "Each log has its own leader. With more nodes, each keeps only some of"
                                + " the partitions."
                        : "A node is one running server. Each of the three keeps the whole log, so"
                                + " any one of them may fail.");
        legend("new", 150, y + 32, "new in this chapter");
        legend("built", 370, y + 32, "already built");
        legend("later", 550, y + 32, "still to come");
        return svg.document(
                "The whole system, with the part that chapter %s adds".formatted(chapter),
                STYLES,
                y + 58);
    }

    private void node(int node, int height) {
        int left = MARGIN + node * STEP;
        String frame = state(CHAPTER_OF_NODES);
        svg.line(
                state(CLIENT.chapter()),
                Svg.WIDTH / 2 + (node - 1) * 80,
                MARGIN + BOX,
                left + NODE / 2,
                TOP);
        svg.box(frame, left, TOP, NODE, height, 12);
        heading("node", CHAPTER_OF_NODES, frame, left + PADDING, TOP + 2, NODE - 2 * PADDING);
        // There is only one server until a layer links it to others.
        boolean exists =
                node == 0
                        || layers.stream()
                                .anyMatch(layer -> layer.isLinked() && layer.chapter() <= chapter);
        int y = TOP + HEAD;
        for (Layer layer : layers) {
            String state = exists ? state(layer.chapter()) : "later";
            if (layer.isLinked() && node > 0) {
                svg.line(
                        state,
                        left - STEP + NODE - PADDING,
                        y + BOX / 2,
                        left + PADDING,
                        y + BOX / 2);
            }
            layer(layer, state, left + PADDING, y, NODE - 2 * PADDING);
            y += ROW;
        }
    }

    private void layer(Layer layer, String state, int x, int y, int width) {
        svg.box(state, x, y, width, BOX, 6);
        heading(layer.name(), layer.chapter(), state, x, y, width);
        svg.text("small " + state, x + PADDING, y + 33, layer.job());
    }

    private void heading(String name, int builtIn, String state, int x, int y, int width) {
        svg.text("bold " + state, x + PADDING, y + 15, name);
        svg.text(
                "small end " + state,
                x + width - PADDING,
                y + 15,
                builtIn == Course.LAST_PART ? "last part" : "chapter " + builtIn);
    }

    private void legend(String state, int x, int y, String words) {
        svg.box(state, x, y - 9, 28, 18, 4);
        svg.text("", x + 38, y, words);
    }

    private String state(int builtIn) {
        if (builtIn == chapter) {
            return "new";
        }
        return builtIn < chapter ? "built" : "later";
    }
}
