package proglog.learn;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// `./learn update 3`: writes the [Merge] of each file to `mine`, so that the reader sees today's
/// code and the starters of new tasks. It also applies the new names of renamed classes.
record UpdateCommand(Workbook workbook, PrintStream out) {

    int run(Chapter chapter) {
        Desk desk = workbook.desk(chapter);
        List<ReadersFile> files = Renaming.applyTo(chapter, ReadersFile.all(chapter, desk));
        if (files.isEmpty()) {
            throw new StuckException("you have no files in %s/mine".formatted(chapter.name()));
        }
        Map<String, String> texts = new TreeMap<>(StartChapterCommand.starters(chapter));
        for (ReadersFile file : files) {
            Optional<Source> reference = chapter.source(file.name());
            if (reference.isPresent()) {
                Merge merge =
                        new Merge(
                                file,
                                reference.get().members(),
                                file.usedByOthers(files),
                                _ -> false);
                Overlay.notes(chapter, file.name(), merge, desk.received()).forEach(out::println);
                texts.put(file.name(), withBlanks(file, merge));
            } else if (file.isObsolete(files)) {
                out.println(Overlay.obsolete(chapter, file));
            } else {
                texts.put(file.name(), file.source().text());
            }
        }
        desk.replaceAll(texts)
                .ifPresent(folder ->
                        out.printf(
                                "your previous files are saved in %s%n",
                                workbook.course().home().relativize(folder)));
        String kept =
                chapter.exercises().stream()
                        .filter(exercise -> workbook.state(exercise) != Workbook.State.BLANK)
                        .map(Exercise::id)
                        .collect(Collectors.joining(", "));
        out.printf(
                "%s/mine holds the current starters, with what you wrote for %s%n",
                chapter.name(), kept.isEmpty() ? "no task" : kept);
        return 0;
    }

    // The merge has solved the open tasks, and so has all that their solutions need.
    private static String withBlanks(ReadersFile file, Merge merge) {
        Source merged = Source.parse(file.name(), merge.text().code());
        Source own = file.source();
        Set<Optional<TaskId>> open = new HashSet<>();
        merge.missingTasks().forEach(member -> open.add(member.task()));
        Map<Method, String> bodies = new HashMap<>();
        for (Method task : merged.tasks()) {
            if (own.find(task).map(own::body).filter(Blank::isIn).isPresent()) {
                open.add(task.task());
                bodies.put(task, Blank.body(merged, task));
            }
        }
        merged.tasks().stream()
                .filter(task -> open.contains(task.task()) && own.find(task).isEmpty())
                .forEach(task -> bodies.put(task, Blank.body(merged, task)));
        return merged.with(bodies);
    }
}
