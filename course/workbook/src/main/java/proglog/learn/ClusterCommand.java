package proglog.learn;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// `./learn cluster`: the local cluster of `./proglog up`, on the reader's tasks, and on the Raft
/// of the reader's project.
record ClusterCommand(Workbook workbook, PrintStream out) {

    private static final String ENGINE = "PROGLOG_ENGINE";

    int run(List<String> arguments) {
        Course course = workbook.course();
        Build build = new Build(course.root(), out);
        List<Path> own = new ArrayList<>();
        // A cluster that runs loads its classes when it needs them: they are not written over.
        Path folder =
                course.memory().resolve("cluster/" + workbook.clock().instant().toEpochMilli());
        for (Chapter chapter : course.chapters()) {
            if (!workbook.desk(chapter).files().isEmpty()) {
                Overlay overlay = Overlay.of(chapter, workbook.desk(chapter), _ -> false);
                build.ensure(chapter);
                Path classes = folder.resolve(chapter.name());
                overlay.notes().forEach(out::println);
                overlay.compile(chapter.classPath().behind(own), classes);
                own.addFirst(classes);
                out.printf("%s: %s%n", chapter.name(), overlay.shares());
            }
        }
        Project project = Project.of(workbook);
        boolean hasRaft = project.exists() && project.route().hasRaft();
        if (hasRaft) {
            ClassPath compiled = project.compiled(project.library(out), course.chapter("8"));
            own.addFirst(compiled.entries().getFirst());
            if (project.route().usesOwnRaft()) {
                own.addFirst(OwnRaftProvider.writeTo(compiled, folder.resolve("provider")));
            }
        }
        if (own.isEmpty()) {
            throw new StuckException(
                    project.exists()
                            ? "this cluster needs your Raft: ./learn check 8 says what is missing"
                            : "you have not started a chapter yet; begin with ./learn start 1");
        }
        List<String> words = arguments.isEmpty() ? List.of("up") : arguments;
        boolean isOnOwnRaft =
                words.getFirst().equals("up")
                        && System.getenv(ENGINE) == null
                        && (hasRaft || course.chapters().stream().anyMatch(this::hasWrittenRaft));
        if (isOnOwnRaft) {
            out.println("engine course: your Raft elects the leader");
            out.printf(
                    "this engine has no topics; for those, start a new cluster with %s=jraft%n",
                    ENGINE);
        }
        out.flush();
        return proglog(words, own, isOnOwnRaft ? Map.of(ENGINE, "course") : Map.of());
    }

    private boolean hasWrittenRaft(Chapter chapter) {
        return chapter.exercises().stream()
                .filter(Exercise::isOfRaft)
                .anyMatch(exercise -> workbook.state(exercise) != Workbook.State.BLANK);
    }

    private int proglog(List<String> arguments, List<Path> own, Map<String, String> settings) {
        boolean isWindows = System.getProperty("os.name", "").startsWith("Windows");
        Path root = workbook.course().root();
        List<String> command = new ArrayList<>();
        command.add(root.resolve(isWindows ? "proglog.cmd" : "proglog").toString());
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(settings);
        builder.environment()
                .put(
                        "PROGLOG_MINE",
                        own.stream()
                                .map(folder -> folder.toAbsolutePath().toString())
                                .collect(Collectors.joining(File.pathSeparator)));
        try {
            return builder.start().waitFor();
        } catch (IOException e) {
            throw new StuckException("cannot start %s: %s".formatted(command.getFirst(), e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted", e);
        }
    }
}
