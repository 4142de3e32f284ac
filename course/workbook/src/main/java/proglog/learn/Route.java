package proglog.learn;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// How far each stage is, as the project stands now. [Road] makes the reader's next step of that.
/// For one thread only.
final class Route {

    /// How far a stage can be.
    enum State {
        /// never green
        OPEN,
        /// its checks lacked a container runtime or a cluster; it does not stop the reader
        UNCHECKED,
        /// was green with other code
        CHANGED,
        GREEN
    }

    private static final String GREEN = "green.";
    private static final String CAUGHT = "caught.";
    private static final String UNCHECKED = "unchecked.";

    private final Progress progress;
    private final Answers answers;
    private final CourseMap map;
    private final ProjectFiles files;
    private final List<Stage> missing;
    private final Map<String, State> states = new HashMap<>();

    Route(Project project) {
        this.progress = project.workbook().progress();
        this.answers = project.answers();
        this.map = CourseMap.of(project.workbook().course());
        this.files = project.files();
        this.missing = project.missingStages();
    }

    CourseMap map() {
        return map;
    }

    Road road() {
        return new Road(this, progress);
    }

    State state(Stage stage) {
        // A project that is older than a split has done the new stage as a part of the old one.
        return map.origin(stage)
                .filter(_ -> missing.contains(stage))
                .map(this::state)
                .orElseGet(() -> states.computeIfAbsent(stage.id(), _ -> remembered(stage)));
    }

    boolean isOpen(Stage stage) {
        return state(stage) == State.OPEN;
    }

    /// Whether the project lacks `stage`, which is newer than the project or off its road.
    boolean isMissing(Stage stage) {
        return missing.contains(stage);
    }

    private State remembered(Stage stage) {
        if (progress.get(UNCHECKED + stage.id()).isPresent()) {
            return State.UNCHECKED;
        }
        return progress.get(GREEN + stage.id())
                .map(green -> isUnchanged(stage, green) ? State.GREEN : State.CHANGED)
                .orElse(State.OPEN);
    }

    void remember(Stage stage, State state) {
        states.remove(stage.id());
        progress.remove(GREEN + stage.id());
        progress.remove(UNCHECKED + stage.id());
        if (state == State.GREEN || state == State.UNCHECKED) {
            progress.put(
                    (state == State.GREEN ? GREEN : UNCHECKED) + stage.id(), fingerprint(stage));
        }
    }

    /// The same for a verdict of today's checks.
    void rememberChecked(Stage stage, State state) {
        if (state == State.GREEN) {
            progress.put(CAUGHT + stage.id(), String.valueOf(caught(stage)));
        }
        remember(stage, state);
    }

    /// Whether `stage` was green by checks that caught fewer mistakes than today's.
    boolean hasStricterChecks(Stage stage) {
        int then = progress.get(CAUGHT + stage.id()).map(Integer::valueOf).orElse(0);
        return progress.get(GREEN + stage.id()).isPresent() && then < caught(stage);
    }

    private long caught(Stage stage) {
        return Mistake.of(answers.course().root(), stage).stream()
                .filter(mistake -> !mistake.isOnlyWarnedOf())
                .count();
    }

    /// Gives a stage that is new to the project what is remembered of the stage that it was split
    /// off.
    void inherit(Stage stage) {
        map.origin(stage)
                .ifPresent(origin -> {
                    if (missing.contains(origin)) {
                        inherit(origin);
                    }
                    for (String key : List.of(GREEN, UNCHECKED)) {
                        progress.get(key + origin.id())
                                .ifPresent(value -> progress.put(key + stage.id(), value));
                    }
                });
    }

    // Before a split, the fingerprint covered the files of the stages that were split off, too.
    private boolean isUnchanged(Stage stage, String green) {
        if (green.equals(fingerprint(stage))) {
            return true;
        }
        Predicate<String> formerFiles =
                missing.stream()
                        .filter(part -> map.place(part).origin().equals(Optional.of(stage.id())))
                        .map(answers::isWrittenIn)
                        .reduce(answers.isWrittenIn(stage), Predicate::or);
        return green.equals(files.named(formerFiles).fingerprint());
    }

    private String fingerprint(Stage stage) {
        return files.named(answers.isWrittenIn(stage)).fingerprint();
    }

    /// The stages in `state`, on any way.
    List<Stage> stagesIn(State state) {
        return map.stages().stream().filter(stage -> state(stage) == state).toList();
    }

    /// The stages that `stage` needs, directly or through others, and that the project has no
    /// answer to. A green stage answers the earlier stages in its files, too.
    List<Stage> openNeeds(Stage stage) {
        List<Stage> answered =
                map.stages().stream()
                        .filter(other -> !isOpen(other))
                        .flatMap(other -> other.earlierInItsFiles().stream())
                        .toList();
        return map.withNeeds(List.of(stage)).stream()
                .filter(other -> !other.equals(stage) && isOpen(other) && !answered.contains(other))
                .toList();
    }

    /// Whether the reader's Raft can run a cluster. It can without the stages that no other stage
    /// of the main road needs.
    boolean hasRaft() {
        List<Stage> others =
                map.on(CourseMap.MAIN).stream().filter(one -> !one.isOfRaft()).toList();
        return map.withNeeds(others).stream().filter(Stage::isOfRaft).noneMatch(this::isOpen);
    }
}
