package proglog.learn;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `./learn mutate 3`: PIT makes small mistakes in a chapter's model answer, and the stages' checks
/// must catch each one that is not listed as harmless. For authors.
record MutateCommand(Course course, PrintStream out) {

    private static final int MOST_HOURS = 2;

    // The checks of these classes compute, so few processes with many mutants each are fastest.
    // Other checks mostly wait for what a mutant fails to do.
    private static final String SIMULATED = "mylog[.](storage|raft|broker)[.].*";

    /// @param words a chapter, and perhaps the only classes and methods to mutate and the only
    ///   stages to run
    int run(List<String> words) {
        List<Chapter> chapters =
                words.isEmpty() ? course.modules() : List.of(course.chapter(words.getFirst()));
        CourseLibrary library = CourseLibrary.build(course.root(), out);
        boolean isKilled = true;
        for (Chapter chapter : chapters) {
            isKilled &= run(library, chapter, words.stream().skip(1).toList());
        }
        return isKilled ? 0 : 1;
    }

    private boolean run(CourseLibrary library, Chapter chapter, List<String> only) {
        Answers answers = new Answers(course);
        Path folder = chapter.folder().resolve("target/stage-mutations");
        ProjectFiles own = answers.of(chapter);
        List<String> targets = targets(own, matching(only, "[A-Z].*"));
        List<Stage> stages = stages(chapter, targets, matching(only, "\\d.*"));
        List<String> packages =
                stages.stream().map(answers::test).map(MutateCommand::packageOf).toList();
        ProjectFiles files =
                answers.starter()
                        .named(name ->
                                packages.stream()
                                        .map(one -> ProjectFiles.TESTS + one.replace('.', '/'))
                                        .anyMatch(name::startsWith))
                        .with(answers.before(chapter))
                        .with(own);
        List<Path> compiled;
        try (ProjectCompiler compiler = ProjectCompiler.open(library, folder)) {
            compiled = compiler.compile(files, library.classPath());
        }
        Path project = own.writeTo(Folders.emptied(folder.resolve("project")));
        Path report = Folders.emptied(folder.resolve("report"));
        ClassPath classPath =
                library.classPath()
                        .behind(List.of(project.resolve(ProjectFiles.RESOURCES)))
                        .behind(compiled);
        boolean computes = targets.stream().anyMatch(name -> name.matches(SIMULATED));
        pit(
                report,
                classPath,
                List.of(
                        "--threads=" + (computes ? 4 : 8),
                        "--mutationUnitSize=" + (computes ? 16 : 4),
                        "--mutableCodePaths=" + compiled.getFirst(),
                        "--sourceDirs=" + project.resolve(ProjectFiles.JAVA),
                        "--targetClasses=" + joined(targets, name -> name + "," + name + "$*"),
                        "--excludedMethods=" + allBut(matching(only, "[^A-Z\\d].*")),
                        "--targetTests=" + joined(stages, answers::test),
                        "--jvmArgs=" + String.join(",", flags(project))));
        Survivors survivors = Survivors.read(report.resolve("mutations.xml"), own);
        Path list = library.folder().resolve("survivors/%s.txt".formatted(chapter.number()));
        return survivors.compare(list, only.isEmpty(), chapter, out);
    }

    private static List<String> matching(List<String> words, String pattern) {
        return words.stream().filter(word -> word.matches(pattern)).toList();
    }

    // The stages with these ids, or else those in the targets' packages.
    private List<Stage> stages(Chapter chapter, List<String> targets, List<String> ids) {
        if (!ids.isEmpty()) {
            return ids.stream().map(id -> Stage.called(course, id)).toList();
        }
        Answers answers = new Answers(course);
        List<String> packages = targets.stream().map(MutateCommand::packageOf).toList();
        return chapter.stages().stream()
                .filter(stage -> !stage.needsMore())
                .filter(stage -> packages.contains(packageOf(answers.test(stage))))
                .toList();
    }

    private static String packageOf(String type) {
        return type.replaceFirst("\\w+$", "");
    }

    // PIT can only exclude methods, and a tilde begins a regular expression. A method keeps its
    // lambdas.
    private static String allBut(List<String> methods) {
        String names =
                methods.isEmpty()
                        ? ".*"
                        : methods.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return "~(?!(lambda[$])?(%s)([$][0-9]*)?$).*".formatted(names);
    }

    // The starter gives Main and Pod, and no check calls them in the check's own process.
    private static List<String> targets(ProjectFiles answer, List<String> classes) {
        List<String> targets =
                answer.below(ProjectFiles.JAVA).texts().keySet().stream()
                        .filter(name -> !name.matches(".*/(Main|Pod|package-info)\\.java"))
                        .map(name -> name.substring(ProjectFiles.JAVA.length()))
                        .map(name -> name.replace(".java", "").replace('/', '.'))
                        .toList();
        for (String name : classes) {
            if (targets.stream().noneMatch(target -> target.endsWith("." + name))) {
                throw new StuckException(
                        "the answer has no class %s; it has %s".formatted(name, targets));
            }
        }
        return targets.stream()
                .filter(name -> classes.isEmpty() || classes.contains(name.replaceAll(".*\\.", "")))
                .toList();
    }

    private static <T> String joined(List<T> all, Function<T, String> word) {
        return all.stream().map(word).collect(Collectors.joining(","));
    }

    private static List<String> flags(Path project) {
        return List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-Xms256m",
                "-XX:MetaspaceSize=128m",
                "-Djunit.jupiter.extensions.autodetection.enabled=true",
                "-Dproglog.sim.unshrunk=true",
                "-Dproglog.course.project=" + project);
    }

    private void pit(Path report, ClassPath classPath, List<String> options) {
        Path log = report.resolve("pit.log");
        try {
            Path entries =
                    Files.write(
                            report.resolve("classpath.txt"),
                            classPath.entries().stream().map(Path::toString).toList());
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
            command.addAll(List.of("-cp", pitsJars().toString()));
            command.add("org.pitest.mutationtest.commandline.MutationCoverageReport");
            command.addAll(List.of("--reportDir=" + report, "--classPathFile=" + entries));
            command.addAll(List.of("--includeLaunchClasspath=false", "--outputFormats=XML,HTML"));
            // A timeout counts as a kill, so it leaves room for a new process on a busy core.
            command.addAll(List.of("--timeoutConst=40000", "--timeoutFactor=4"));
            command.add("--excludedGroups=slow,optional,processes,score");
            command.add("--verbosity=VERBOSE_NO_SPINNER"); // the log has each result at once
            command.addAll(options);
            Process pit =
                    new ProcessBuilder(command)
                            .directory(report.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start();
            try {
                if (!pit.waitFor(MOST_HOURS, TimeUnit.HOURS) || pit.exitValue() != 0) {
                    throw new StuckException("PIT has failed; the full output is in " + log);
                }
            } finally {
                Stream.concat(pit.descendants(), Stream.of(pit.toHandle()))
                        .forEach(ProcessHandle::destroyForcibly);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while PIT ran", e);
        }
    }

    private ClassPath pitsJars() {
        Maven maven = new Maven(course.root(), out);
        String plugin = "pitest-junit5-plugin";
        return maven.resolve(
                List.of(
                        Maven.dependency(
                                "org.pitest",
                                "pitest-command-line",
                                maven.version("pitest-maven"),
                                ""),
                        Maven.dependency("org.pitest", plugin, maven.version(plugin), "")),
                course.root().resolve("target/pit"));
    }
}
