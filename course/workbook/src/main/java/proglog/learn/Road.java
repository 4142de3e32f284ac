package proglog.learn;

import static proglog.learn.CourseMap.FULL;
import static proglog.learn.CourseMap.MAIN;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The road that the reader has chosen, and the reader's place on it. For one thread only.
///
/// The place is the stage of the road that the reader has started, has made green or has broken
/// last. A look ahead and a taken answer do not move it. A skipped stage stays behind the reader
/// once they are in a later chapter. A stage off the road begins a detour, which lasts until its
/// stages are green or the reader returns to a stage of the road.
record Road(Route route, Progress progress) {

    private static final String CHOSEN = "road";
    private static final String PLACE = "road.place";
    private static final String DETOUR = "road.detour";

    // Before there was a map, a reader's place was a chapter, and one stage was optional.
    private static final String EARLIER_PLACE = "stages.at";
    private static final String EARLIER_OPTIONAL = "3i";

    /// [CourseMap#MAIN] or [CourseMap#FULL].
    String name() {
        return progress.get(CHOSEN).orElse(MAIN);
    }

    /// Puts the reader at the first open stage of another road.
    void choose(String name) {
        if (!name.equals(name())) {
            progress.remove(PLACE);
        }
        progress.put(CHOSEN, name);
        progress.remove(DETOUR);
    }

    /// Puts a reader who began before there was a map on the full road, at the stage that was next.
    void adoptEarlierPlace() {
        Optional<Integer> chapter = progress.get(EARLIER_PLACE).map(Integer::valueOf);
        if (chapter.isEmpty() || progress.get(CHOSEN).isPresent()) {
            return;
        }
        progress.put(CHOSEN, FULL);
        List<Stage> open =
                route.map().stages().stream()
                        .filter(stage -> route.isOpen(stage) && !route.isMissing(stage))
                        .filter(stage -> !stage.id().equals(EARLIER_OPTIONAL))
                        .toList();
        Stream.concat(
                        open.stream().filter(stage -> stage.chapter().number() >= chapter.get()),
                        open.stream())
                .findFirst()
                .ifPresent(next -> {
                    passBy(next);
                    goTo(next);
                });
    }

    boolean has(Stage stage) {
        String way = route.map().place(stage).way();
        return way.equals(MAIN) || way.equals(name());
    }

    List<Stage> stages() {
        return route.map().stages().stream().filter(this::has).toList();
    }

    /// The stages that `./learn check 3` checks: those on the road or, if the road leaves the
    /// chapter out, on the full road; and any other that the reader has begun.
    List<Stage> of(Chapter chapter) {
        List<Stage> all = chapter.stages();
        List<Stage> onRoad = stages().stream().filter(all::contains).toList();
        List<Stage> usual = onRoad.isEmpty() ? route.map().on(FULL) : onRoad;
        Optional<Stage> detour = stored(DETOUR);
        return all.stream()
                .filter(stage ->
                        usual.contains(stage)
                                || !route.isOpen(stage)
                                || detour.equals(Optional.of(stage)))
                .toList();
    }

    /// Remembers the result of a check, and moves the reader to `stage` if they are at work on it.
    void noteCheck(Stage stage, Route.State result) {
        boolean isWritten = route.isOpen(stage) && result == Route.State.GREEN;
        boolean isMoved = isWritten || (isReached(stage) && result != Route.State.GREEN);
        route.rememberChecked(stage, result);
        if (isMoved) {
            goTo(stage);
        }
    }

    /// Whether the reader has come as far as `stage`. If not, a check of it is a look ahead.
    boolean isReached(Stage stage) {
        Optional<Stage> next = ahead().stream().findFirst();
        if (has(stage)) {
            List<Stage> stages = stages();
            return next.isEmpty() || stages.indexOf(stage) <= stages.indexOf(next.get());
        }
        boolean isInALaterChapter =
                next.filter(one -> one.chapter().number() < stage.chapter().number()).isPresent();
        return detour().contains(stage) || (!isInALaterChapter && route.openNeeds(stage).isEmpty());
    }

    /// Moves the reader to `stage`, which begins a detour if it is off the road.
    void goTo(Stage stage) {
        if (has(stage)) {
            progress.put(PLACE, stage.id());
            progress.remove(DETOUR);
        } else {
            progress.put(DETOUR, stage.id());
        }
    }

    // Moves the reader forwards to `stage`, and never backwards.
    private void passBy(Stage stage) {
        if (fromThePlaceOn().contains(stage)) {
            progress.put(PLACE, stage.id());
        }
    }

    private Optional<Stage> stored(String key) {
        return progress.get(key).flatMap(route.map()::stage);
    }

    // A stage that was split off the place may stand before it.
    private List<Stage> fromThePlaceOn() {
        Optional<Stage> place = stored(PLACE);
        return route.map().stages().stream()
                .dropWhile(stage ->
                        place.isPresent()
                                && !stage.equals(place.get())
                                && !route.map().origin(stage).equals(place))
                .toList();
    }

    /// The open stages that the reader has passed in the present chapter. They come next, unless
    /// the reader is still at work on the place.
    List<Stage> overlooked() {
        return stored(PLACE).filter(place -> !route.isOpen(place) || !has(place)).stream()
                .flatMap(place ->
                        skipped().stream().filter(stage -> stage.chapter().equals(place.chapter())))
                .toList();
    }

    /// The stages whose code has changed since they were green, but for those whose files the
    /// reader is still writing: the next green stage checks those again.
    List<Stage> doubtful() {
        List<Stage> coming =
                Stream.of(detour(), overlooked(), ahead()).flatMap(List::stream).toList();
        return route.stagesIn(Route.State.CHANGED).stream()
                .filter(stage -> coming.stream().noneMatch(later -> later.buildsOn(stage)))
                .toList();
    }

    /// The open stage that the reader should write next.
    Optional<Stage> next() {
        return Stream.of(detour(), overlooked(), ahead(), skipped())
                .flatMap(List::stream)
                .findFirst();
    }

    /// The open stages of the road, from the reader's place on.
    List<Stage> ahead() {
        List<Stage> later = fromThePlaceOn();
        return stages().stream().filter(later::contains).filter(route::isOpen).toList();
    }

    /// Whether the exam stands between the reader's place and the next open stage, if there is one.
    boolean isAtTheExam() {
        return ahead().isEmpty()
                || (ahead().getFirst().chapter().followsTheExam()
                        && stored(PLACE)
                                .filter(place -> place.chapter().followsTheExam())
                                .isEmpty());
    }

    /// The open stages of the road behind the reader's place.
    List<Stage> skipped() {
        List<Stage> ahead = ahead();
        return stages().stream().filter(route::isOpen).filter(one -> !ahead.contains(one)).toList();
    }

    /// The open stages of the reader's detour: of a side trip, or of one chapter of the full road.
    List<Stage> detour() {
        return stored(DETOUR).stream()
                .flatMap(at ->
                        route.map().stretch(at).stream().dropWhile(stage -> !stage.equals(at)))
                .filter(stage -> route.isOpen(stage) && !has(stage))
                .toList();
    }
}
