package proglog.learn;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The map of the course, from `course/stages/map.txt`: which way each stage is on, how long it
/// takes, and which stages it needs. Immutable.
///
/// A way is the main road, what the full road adds to the main road, or a side trip. The order of
/// the stages on a road is that of the chapters, and within a chapter that of the lines.
record CourseMap(List<Stage> stages, Map<String, Place> places) {

    static final String MAIN = "main road";
    static final String FULL = "full road";

    static final String FILE = "course/stages/map.txt";
    private static final String TRIP = "side trip: ";
    private static final Pattern PLACE =
            Pattern.compile(
                    "(\\w+) +([a-z][a-z0-9-]*) +(\\d+)(?: +needs((?: +\\d\\w+)+))?(?: +from"
                            + " +(\\w+))?");

    /// One line of the map.
    ///
    /// @param way [#MAIN], [#FULL], or the name of a side trip
    /// @param origin the stage that this one was a part of in an earlier version
    record Place(
            String name, String way, int minutes, List<String> needs, Optional<String> origin) {}

    static CourseMap of(Course course) {
        return new CourseMap(course.stages(), places(course.root(), ""));
    }

    /// The lines whose codes begin with `prefix`, in order and by their codes.
    static Map<String, Place> places(Path root, String prefix) {
        Path file = root.resolve(FILE);
        Map<String, Place> places = new LinkedHashMap<>();
        String way = MAIN;
        for (String line : Chapter.read(file).lines().map(String::strip).toList()) {
            if (line.equals(MAIN) || line.equals(FULL) || line.startsWith(TRIP)) {
                way = line.replace(TRIP, "");
            } else if (line.startsWith(prefix) && !line.isEmpty() && !line.startsWith("#")) {
                Matcher place = PLACE.matcher(line);
                if (!place.matches() || places.put(place.group(1), place(way, place)) != null) {
                    throw new StuckException("%s has an invalid line: %s".formatted(FILE, line));
                }
            }
        }
        return places;
    }

    private static Place place(String way, Matcher line) {
        String needs = line.group(4);
        return new Place(
                line.group(2),
                way,
                Integer.parseInt(line.group(3)),
                needs == null ? List.of() : List.of(needs.strip().split(" +")),
                Optional.ofNullable(line.group(5)));
    }

    Place place(Stage stage) {
        Place place = places.get(stage.id());
        if (place == null) {
            throw new StuckException("%s has no line for %s".formatted(FILE, stage.name()));
        }
        return place;
    }

    Optional<Stage> stage(String id) {
        return stages.stream().filter(stage -> stage.id().equals(id)).findFirst();
    }

    /// The stages of one way.
    List<Stage> on(String way) {
        return stages.stream().filter(stage -> place(stage).way().equals(way)).toList();
    }

    /// The stages of the main road that come before the exam.
    List<Stage> upToTheExam() {
        return on(MAIN).stream().filter(stage -> !stage.chapter().followsTheExam()).toList();
    }

    List<String> sideTrips() {
        return places.values().stream()
                .map(Place::way)
                .distinct()
                .filter(way -> !way.equals(MAIN) && !way.equals(FULL))
                .toList();
    }

    /// The stages that the line of `stage` names as needed.
    List<Stage> needs(Stage stage) {
        return stages.stream().filter(other -> place(stage).needs().contains(other.id())).toList();
    }

    /// `some` stages and all that they need, directly or not, in the order of the course.
    List<Stage> withNeeds(List<Stage> some) {
        List<Stage> needed = some.stream().flatMap(stage -> needs(stage).stream()).toList();
        List<Stage> more =
                stages.stream()
                        .filter(stage -> some.contains(stage) || needed.contains(stage))
                        .toList();
        return more.equals(some) ? more : withNeeds(more);
    }

    /// The stages of the same way and chapter as `stage`. A project gets them together.
    List<Stage> stretch(Stage stage) {
        return on(place(stage).way()).stream()
                .filter(other -> other.chapter().equals(stage.chapter()))
                .toList();
    }

    /// The stage that `stage` was split off.
    Optional<Stage> origin(Stage stage) {
        return place(stage).origin().flatMap(this::stage);
    }

    /// The estimate for these stages in words: `45 minutes`, `1.5 hours`, `21 hours`.
    String time(List<Stage> some) {
        int minutes = some.stream().mapToInt(stage -> place(stage).minutes()).sum();
        if (minutes < 90) {
            return minutes + " minutes";
        }
        long halves = minutes < 600 ? Math.round(minutes / 30.0) : 2 * Math.round(minutes / 60.0);
        return halves / 2 + (halves % 2 == 0 ? "" : ".5") + " hours";
    }
}
