package proglog.learn;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A reader's copy of the course: the chapters' tasks, what they wrote, what is remembered. For one
/// thread only.
record Workbook(Course course, InstantSource clock) {

    private static final String AT = "at";
    private static final TaskId BEGINNING = new TaskId(0, 0);

    Desk desk(Chapter chapter) {
        return new Desk(chapter, course.memory(), clock);
    }

    Progress progress() {
        return new Progress(course.memory());
    }

    /// Where a chapter's overlay is compiled to: written anew each time.
    Path classes(Chapter chapter) {
        return course.memory().resolve("classes").resolve(chapter.name());
    }

    /// How far a task is.
    State state(Exercise exercise) {
        Optional<String> written = written(exercise);
        if (written.isEmpty()) {
            return State.BLANK;
        }
        Optional<String> green = progress().get(key(exercise));
        if (green.isEmpty()) {
            return State.WRITTEN;
        }
        return green.equals(written) ? State.GREEN : State.CHANGED;
    }

    /// How far a task can be.
    enum State {
        /// not begun
        BLANK,
        /// not green yet
        WRITTEN,
        /// not checked since it was green
        CHANGED,
        GREEN
    }

    /// Remembers that the task is green as it is now written, or that it is not.
    void remember(Exercise exercise, boolean isGreen) {
        Optional<String> written = written(exercise);
        if (isGreen && written.isPresent()) {
            progress().put(key(exercise), written.get());
        } else {
            progress().remove(key(exercise));
        }
    }

    /// Notes where the reader is.
    void goTo(Exercise exercise) {
        progress().put(AT, exercise.task().toString());
    }

    /// The task to go on with: the one where the reader is, or the next that is not done; if there
    /// is none behind it, one before it.
    Optional<Exercise> next() {
        TaskId at = progress().get(AT).flatMap(TaskId::parse).orElse(BEGINNING);
        return undone(at.chapter())
                .takeWhile(one -> one.task().chapter() == at.chapter())
                .filter(one -> one.task().compareTo(at) >= 0)
                .findFirst()
                .or(() -> undone(at.chapter()).findFirst())
                .or(() -> undone(BEGINNING.chapter()).findFirst());
    }

    private Stream<Exercise> undone(int fromChapter) {
        return course.chapters().stream()
                .filter(chapter -> chapter.number() >= fromChapter)
                .flatMap(chapter -> chapter.exercises().stream())
                .filter(exercise -> state(exercise) != State.GREEN)
                // A reader with a project writes Raft there.
                .filter(exercise ->
                        !exercise.task().isStage()
                                || state(exercise) != State.BLANK
                                || !Project.of(this).exists());
    }

    private static String key(Exercise exercise) {
        return "green." + exercise.task().numbered();
    }

    // A fingerprint of what the reader wrote; nothing if some of it is still blank or not there.
    private Optional<String> written(Exercise exercise) {
        Desk desk = desk(exercise.chapter());
        List<Optional<String>> bodies =
                exercise.parts().stream().map(part -> written(desk, part)).toList();
        if (bodies.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        String all = bodies.stream().flatMap(Optional::stream).collect(Collectors.joining("\n"));
        return Optional.of(Integer.toHexString(all.hashCode()));
    }

    private static Optional<String> written(Desk desk, Part part) {
        Optional<Source> own = desk.file(part.file().name());
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Source file = own.get();
        Optional<Method> method = file.find(part.method());
        if (method.isEmpty() ? part.method().isPrivate() : file.isNeedless(method.get())) {
            return Optional.of(""); // the reader does without it
        }
        return method.map(file::body).filter(body -> !Blank.isIn(body));
    }
}
