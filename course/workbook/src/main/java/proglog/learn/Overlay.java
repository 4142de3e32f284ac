package proglog.learn;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What lies over the reference when a chapter runs on the reader's code: the [Merge] of each of
/// their files with today's version. Immutable once it is made.
final class Overlay {

    private final Chapter chapter;
    private final Map<String, String> texts = new TreeMap<>();
    private final Map<String, MergedText> merged = new HashMap<>(); // those that differ from `mine`
    private final Set<TaskId> blank = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> older = new TreeSet<>(); // files from an earlier version

    private Overlay(Chapter chapter) {
        this.chapter = chapter;
    }

    /// All of the reader's files; the tasks in `tested` stay blank if they are.
    static Overlay of(Chapter chapter, Desk desk, Predicate<TaskId> tested) {
        List<ReadersFile> files = ReadersFile.all(chapter, desk);
        if (files.isEmpty()) {
            throw new StuckException(nothing(chapter, desk));
        }
        Map<String, Source> references = new HashMap<>();
        chapter.references().forEach(file -> references.put(file.name(), file));
        Fingerprints received = desk.received();
        Overlay overlay = new Overlay(chapter);
        for (ReadersFile own : files) {
            requireItsPlace(chapter, own.source());
            Optional<Source> reference =
                    Optional.ofNullable(references.remove(own.name()))
                            .or(() -> chapter.source(own.name()));
            if (reference.isPresent()) {
                Merge merge =
                        new Merge(own, reference.get().members(), own.usedByOthers(files), tested);
                overlay.findBlanks(own.source(), reference.get());
                overlay.requireCallable(own, merge, received, tested);
                overlay.add(own, merge, received);
            } else {
                overlay.addUnmerged(own, files);
            }
        }
        for (Source absent : references.values()) {
            absent.tasks().forEach(method -> overlay.blank.add(method.task().orElseThrow()));
        }
        return overlay;
    }

    Chapter chapter() {
        return chapter;
    }

    /// The tasks that the reader has not written yet.
    Set<TaskId> blank() {
        return blank;
    }

    /// Where the reader's code hides newer code of the reference, or does not run.
    List<String> notes() {
        return notes;
    }

    static List<String> notes(Chapter chapter, String file, Merge merge, Fingerprints received) {
        List<String> notes = new ArrayList<>();
        for (Member todays : merge.overridden()) {
            if (!received.has(file, todays)) {
                String remedy =
                        todays.hasMembers()
                                ? "compare the two"
                                : "delete or rename yours to get the reference's";
                notes.add(
                        "note: your %s in %s replaces the reference's, which may be newer; %s"
                                .formatted(todays.called(), chapter.called(file), remedy));
            }
        }
        for (Member unused : merge.unusedTasks()) {
            notes.add(
                    "note: your %s in %s is left out, because nothing calls it any more"
                            .formatted(unused.called(), chapter.called(file)));
        }
        return notes;
    }

    static String obsolete(Chapter chapter, ReadersFile file) {
        return "note: %s is left out, because the reference has no such class any more"
                .formatted(chapter.called(file.name()));
    }

    private void add(ReadersFile own, Merge merge, Fingerprints received) {
        MergedText text = merge.text();
        texts.put(own.name(), text.code());
        if (!text.code().equals(own.source().text())) {
            merged.put(own.name(), text);
        }
        if (merge.isOutdated()) {
            older.add(own.name());
        }
        notes.addAll(notes(chapter, own.name(), merge, received));
    }

    private void addUnmerged(ReadersFile own, List<ReadersFile> files) {
        requireNotRenamed(chapter, own.source());
        if (own.isObsolete(files)) {
            notes.add(obsolete(chapter, own));
        } else {
            texts.put(own.name(), own.source().text());
        }
    }

    private static String nothing(Chapter chapter, Desk desk) {
        String kept =
                desk.lastKept()
                        .map(folder -> "; your previous files are saved in " + folder)
                        .orElse("");
        return "you have no files in %s/mine; ./learn start %s writes the starters%s"
                .formatted(chapter.name(), chapter.number(), kept);
    }

    private static void requireItsPlace(Chapter chapter, Source own) {
        int end = own.name().lastIndexOf('/');
        String folder = end < 0 ? "" : own.name().substring(0, end);
        if (!folder.equals(own.packageName().replace('.', '/'))) {
            String place = own.packageName().replace('.', '/');
            String belongs = (place.isEmpty() ? "" : place + "/") + own.name().substring(end + 1);
            throw new StuckException(
                    "%s says it is of package '%s': move it to %s, or correct the package"
                            .formatted(
                                    chapter.called(own.name()),
                                    own.packageName(),
                                    chapter.called(belongs)));
        }
    }

    // Under its former name a class would compile, and no test would run it.
    private static void requireNotRenamed(Chapter chapter, Source own) {
        for (Method task : own.tasks()) {
            Optional<RenamedType> renamed = RenamedType.from(chapter.number(), task.type());
            if (renamed.isPresent()) {
                throw new StuckException(
                        "%s is called %s now; %s"
                                .formatted(task.type(), renamed.get().now(), update(chapter)));
            }
        }
    }

    private void findBlanks(Source own, Source reference) {
        for (Method asked : reference.tasks()) {
            own.find(asked)
                    .filter(method -> Blank.isIn(own.body(method)) && !own.isNeedless(method))
                    .ifPresent(_ -> blank.add(asked.task().orElseThrow()));
        }
    }

    // The reference stands in for a task's method that is newer than the reader's file.
    private void requireCallable(
            ReadersFile own, Merge merge, Fingerprints received, Predicate<TaskId> tested) {
        for (Member asked : merge.missingTasks()) {
            TaskId task = asked.task().orElseThrow();
            boolean isNew = !received.has(own.name(), asked);
            if (!isNew || tested.test(task)) {
                throw missing(chapter, own.source(), task, asked.keys().getFirst(), isNew);
            }
            blank.add(task);
        }
        merge.incompatible().stream()
                .findFirst()
                .ifPresent(todays -> {
                    throw new StuckException(
                            "other classes use %s as '%s'; declare it so in %s"
                                    .formatted(
                                            todays.called(),
                                            todays.shape(),
                                            chapter.called(own.name())));
                });
    }

    static StuckException missing(Chapter chapter, Source own, Method asked) {
        return missing(chapter, own, asked.task().orElseThrow(), asked.called(), false);
    }

    private static StuckException missing(
            Chapter chapter, Source own, TaskId task, String method, boolean isNew) {
        boolean isOlder =
                isNew || own.tasks().stream().anyMatch(one -> method.startsWith(one.name() + "("));
        if (isOlder) {
            return new StuckException(
                    "%s is from before the course changed: task %s writes %s now; %s"
                            .formatted(chapter.called(own.name()), task, method, update(chapter)));
        }
        return new StuckException(
                "%s has no %s any more, which task %s is to write and others call; restore that name, or run ./learn reset %s"
                        .formatted(chapter.called(own.name()), method, task, task));
    }

    static String notJava(Chapter chapter, CompileError error) {
        String renamed =
                RenamedType.missedIn(chapter.number(), error.message())
                        .map(type ->
                                ". %s is called %s now; if you have not done so yet, %s"
                                        .formatted(type.before(), type.now(), update(chapter)))
                        .orElse("");
        return "it does not compile: " + chapter.name() + "/mine/" + error.inOneLine() + renamed;
    }

    private static String update(Chapter chapter) {
        return "./learn update %s puts your methods into the current starters"
                .formatted(chapter.number());
    }

    /// Which parts are the reader's and which the reference's, in words.
    String shares() {
        String own = texts.size() == 1 ? "1 file" : texts.size() + " files";
        String rest =
                blank.isEmpty()
                        ? ""
                        : "; the reference stands in for %s"
                                .formatted(
                                        blank.stream()
                                                .map(TaskId::toString)
                                                .collect(Collectors.joining(", ")));
        return own + " of yours" + rest;
    }

    /// Compiles it into `classes`, which it has to itself.
    void compile(ClassPath classPath, Path classes) {
        Folders.emptied(classes);
        if (texts.isEmpty()) {
            return;
        }
        try (Compilation compilation = Compilation.on(classPath)) {
            Optional<CompileError> error = compilation.compile(texts, classes);
            error.ifPresent(first -> {
                throw new StuckException(explained(first));
            });
        }
        if (!merged.isEmpty()) {
            LineNumbers.restore(classes, merged);
        }
    }

    private String explained(CompileError error) {
        MergedText text = merged.get(error.file());
        if (text == null) {
            return notJava(chapter, error);
        }
        Optional<Integer> line = text.readersLine((int) error.line());
        if (line.isEmpty()) {
            String code = text.code().lines().skip(error.line() - 1).findFirst().orElse("");
            return "it does not compile: the reference's `%s` does not fit your changes in %s: %s. Undo the change, or write the blank methods that depend on it; %s"
                    .formatted(
                            code.strip(),
                            chapter.called(error.file()),
                            error.reason(),
                            update(chapter));
        }
        String message =
                notJava(chapter, new CompileError(error.file(), line.get(), error.message()));
        return older.contains(error.file()) && !message.endsWith(update(chapter))
                ? "%s. The rest of this class has changed since you got it; to show how, %s"
                        .formatted(message, update(chapter))
                : message;
    }
}
