package proglog.learn;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// `./learn cluster`: the local cluster of `./proglog up`, on the Raft of the reader's project.
record ClusterCommand(Project project, PrintStream out) {

    private static final String ENGINE = "PROGLOG_ENGINE";

    int run(List<String> arguments) {
        if (!project.required().route().hasRaft()) {
            throw new StuckException(
                    "this cluster needs your Raft: ./learn check 8 says what is missing");
        }
        Workbook workbook = project.workbook();
        Course course = workbook.course();
        ClassPath compiled = project.compiled(project.library(out), course.chapter("8"));
        // A cluster that runs loads its classes when it needs them: they are not written over.
        Path provider =
                course.memory().resolve("cluster/" + workbook.clock().instant().toEpochMilli());
        List<Path> own =
                List.of(OwnRaftProvider.writeTo(compiled, provider), compiled.entries().getFirst());
        List<String> words = arguments.isEmpty() ? List.of("up") : arguments;
        boolean isOnOwnRaft = words.getFirst().equals("up") && System.getenv(ENGINE) == null;
        if (isOnOwnRaft) {
            out.println("engine course: your Raft elects the leader");
            out.printf(
                    "this engine has no topics; for those, start a new cluster with %s=jraft%n",
                    ENGINE);
        }
        out.flush();
        return proglog(words, own, isOnOwnRaft ? Map.of(ENGINE, "course") : Map.of());
    }

    private int proglog(List<String> arguments, List<Path> own, Map<String, String> settings) {
        boolean isWindows = System.getProperty("os.name", "").startsWith("Windows");
        Path root = project.root();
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
