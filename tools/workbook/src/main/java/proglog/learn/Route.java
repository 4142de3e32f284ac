package proglog.learn;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The reader's way through the stages, as the project stands now: how far each stage is, and which
/// stages the course needs. For one thread only.
///
/// Chapter 8 has two roads to Raft. The reader is on the one that was checked last, unless only the
/// other one is complete. The stages of the road not taken are optional.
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

    private static final String AT = "stages.at";
    private static final String ROAD = "stages.road";
    private static final String SECOND = "second";
    private static final String GREEN = "green.";
    private static final String UNCHECKED = "unchecked.";

    private final Progress progress;
    private final Answers answers;
    private final List<Stage> stages;
    private final ProjectFiles files;
    private final Map<Stage, State> states = new HashMap<>();

    Route(Project project) {
        this.progress = project.workbook().progress();
        this.answers = project.answers();
        this.stages = project.stages();
        this.files = project.files();
    }

    State state(Stage stage) {
        return states.computeIfAbsent(stage, this::remembered);
    }

    private State remembered(Stage stage) {
        if (progress.get(UNCHECKED + stage.id()).isPresent()) {
            return State.UNCHECKED;
        }
        return progress.get(GREEN + stage.id())
                .map(green -> green.equals(fingerprint(stage)) ? State.GREEN : State.CHANGED)
                .orElse(State.OPEN);
    }

    void remember(Stage stage, State state) {
        states.remove(stage);
        progress.remove(GREEN + stage.id());
        progress.remove(UNCHECKED + stage.id());
        if (state == State.GREEN || state == State.UNCHECKED) {
            progress.put(
                    (state == State.GREEN ? GREEN : UNCHECKED) + stage.id(), fingerprint(stage));
        }
    }

    private String fingerprint(Stage stage) {
        return files.named(answers.isWrittenIn(stage)).fingerprint();
    }

    /// Notes the stage that the reader works on.
    void goTo(Stage stage) {
        progress.put(AT, String.valueOf(stage.chapter().number()));
        if (stage.isOfSecondRoad() || stage.task().isPresent()) {
            progress.put(ROAD, stage.isOfSecondRoad() ? SECOND : "first");
        }
    }

    /// Whether each stage of one road has been green.
    boolean hasRaft() {
        return hasFirstRaft() || isComplete(Stage::isOfSecondRoad);
    }

    private boolean hasFirstRaft() {
        return isComplete(stage -> stage.task().isPresent());
    }

    boolean isOnSecondRoad() {
        boolean hasSecond = isComplete(Stage::isOfSecondRoad);
        return hasSecond == hasFirstRaft()
                ? progress.get(ROAD).filter(SECOND::equals).isPresent()
                : hasSecond;
    }

    private boolean isComplete(Predicate<Stage> road) {
        return stages.stream().anyMatch(road)
                && stages.stream().filter(road).allMatch(stage -> state(stage) != State.OPEN);
    }

    /// Whether the course is incomplete without `stage`.
    boolean isRequired(Stage stage) {
        if (stage.isOfSecondRoad() || stage.task().isPresent()) {
            return stage.isOfSecondRoad() == isOnSecondRoad();
        }
        return !stage.isOptional();
    }

    /// The stages of `chapter` that count: the required ones, and others that have been green.
    List<Stage> of(Chapter chapter) {
        return stages.stream()
                .filter(stage -> stage.chapter().equals(chapter))
                .filter(stage -> isRequired(stage) || state(stage) != State.OPEN)
                .toList();
    }

    /// The required stages that are to be written or checked again: first those from the reader's
    /// chapter on.
    List<Stage> open() {
        int at = Integer.parseInt(progress.get(AT).orElse("0"));
        return stages.stream()
                .filter(stage -> state(stage) == State.OPEN || state(stage) == State.CHANGED)
                .filter(this::isRequired)
                .sorted(Comparator.comparing(stage -> stage.chapter().number() < at))
                .toList();
    }

    List<Stage> unchecked() {
        return stages.stream().filter(stage -> state(stage) == State.UNCHECKED).toList();
    }

    /// The flag that tells the reader's program which Raft is the reader's.
    String flag() {
        return "-Dproglog.course.road=" + (isOnSecondRoad() ? SECOND : "first");
    }
}
