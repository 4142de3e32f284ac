package proglog.learn;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// A task as the reference has it. Immutable.
///
/// @param parts the methods it is to write; most tasks have one
record Exercise(TaskId task, Chapter chapter, List<Part> parts) implements Assignment {

    @Override
    public String id() {
        return task.toString();
    }

    @Override
    public String name() {
        return "task " + task;
    }

    @Override
    public boolean isTestedBy(Result result) {
        return result.trial().equals(id());
    }

    @Override
    public boolean isReaders(Result.Frame frame) {
        return files().stream().anyMatch(file -> ("/" + file.name()).endsWith("/" + frame.file()));
    }

    /// The files that it is written in, by name.
    List<Source> files() {
        return parts.stream().map(Part::file).distinct().toList();
    }

    /// Whether it is a part of the reader's own Raft.
    boolean isOfRaft() {
        return files().stream().anyMatch(file -> file.name().startsWith("proglog/raft/"));
    }

    /// The test classes that hold it, by their full names.
    List<String> tests() {
        return chapter.testsTagged(task.tag());
    }

    /// The methods that others call: of each class, the private ones only if it has no other.
    List<Part> mainParts() {
        return parts.stream()
                .filter(part ->
                        !part.method().isPrivate()
                                || parts.stream()
                                        .filter(other ->
                                                other.method().type().equals(part.method().type()))
                                        .allMatch(other -> other.method().isPrivate()))
                .toList();
    }

    /// The methods it is to write, as one would speak of them.
    String called() {
        return mainParts().stream()
                .map(part -> part.method().type() + "." + part.method().name())
                .collect(Collectors.joining(", "));
    }

    @Override
    public Path hints() {
        return task.isStage()
                ? Assignment.super.hints()
                : chapter.folder().resolve("tasks/hints/" + id() + ".md");
    }

    @Override
    public Section section() {
        return Section.of(chapter, task);
    }
}
