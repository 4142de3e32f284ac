package proglog.learn;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Has Maven build the reference when it is not there or is older than its sources.
///
/// @param out where the reader is told, since this takes minutes the first time
record Build(Path root, PrintStream out) {

    private static final String OURS = "tools/workbook";

    // [INFO] Building Proglog 3: bytes that survive 0.1.0-SNAPSHOT          [3/4]
    private static final Pattern MODULE =
            Pattern.compile("\\[INFO] Building (.+) \\S+ +\\[(\\d+)/(\\d+)]");

    /// Makes sure that the tests of `chapter` can be run.
    void ensure(Chapter chapter) {
        ensure(chapter.name());
    }

    /// The same for any module, by its path. Returns whether it had to be built.
    boolean ensure(String module) {
        Path tools = root.resolve(OURS);
        Path folder = root.resolve(module);
        if (isFresh(folder) && isFresh(tools)) {
            return false;
        }
        boolean isFirst = !ClassPath.isThere(folder) || !ClassPath.isThere(tools);
        out.printf(
                "building %s %s%n",
                module.equals(CourseLibrary.MODULE) ? "the course" : "the reference of " + module,
                isFirst ? "once; this takes a few minutes ..." : "again: its sources changed ...");
        Path log = root.resolve("target/learn-build.log");
        if (maven(module, log) != 0) {
            throw new StuckException(why(log));
        }
        return true;
    }

    private int maven(String target, Path log) {
        String wrapper =
                System.getProperty("os.name", "").startsWith("Windows") ? "mvnw.cmd" : "mvnw";
        List<String> command =
                List.of(
                        root.resolve(wrapper).toString(),
                        "-B",
                        "-DskipTests",
                        "-Derrorprone.skip",
                        "-pl",
                        String.join(",", withClient(target), OURS),
                        "-am",
                        "package");
        try {
            Files.createDirectories(log.getParent());
            ProcessBuilder builder =
                    new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            Process maven = builder.start();
            try (BufferedReader said = maven.inputReader(StandardCharsets.UTF_8);
                    Writer noted = Files.newBufferedWriter(log)) {
                for (String line = said.readLine(); line != null; line = said.readLine()) {
                    noted.write(line + "\n");
                    Matcher module = MODULE.matcher(line);
                    if (module.matches()) {
                        out.printf(
                                "  %s of %s: %s%n",
                                module.group(2), module.group(3), module.group(1));
                    }
                }
            }
            return maven.waitFor();
        } catch (IOException e) {
            throw new StuckException("cannot start %s: %s".formatted(command.getFirst(), e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StuckException("interrupted while building", e);
        }
    }

    // The last lessons use Proglog's commands, which would otherwise be built in the middle of one.
    private static String withClient(String module) {
        return module.equals(CourseLibrary.MODULE) ? module + ",ch10-deploy" : module;
    }

    private static String why(Path log) {
        String said = Chapter.read(log);
        boolean isOffline =
                said.contains("Could not transfer")
                        || said.contains("UnknownHost")
                        || said.contains("Could not resolve")
                        || said.contains("Failed to fetch")
                        || said.contains("offline mode");
        return isOffline
                ? "no network: the first build downloads Maven and the libraries, later ones need"
                        + " none; everything it said is in "
                        + log
                : "the reference does not build; everything Maven said is in " + log;
    }

    // Maven leaves target/built behind, dated when that build began.
    private boolean isFresh(Path module) {
        if (!ClassPath.isThere(module) || !Files.exists(module.resolve("target/built"))) {
            return false;
        }
        return modules(module).stream().allMatch(this::isBuilt);
    }

    private List<Path> modules(Path module) {
        List<Path> modules = new ArrayList<>(List.of(module));
        for (Path entry : ClassPath.of(module).folders()) {
            if (entry.startsWith(root)) {
                modules.add(entry.resolve("../..").normalize()); // from its target/classes
            }
        }
        return modules.stream().distinct().toList();
    }

    private boolean isBuilt(Path module) {
        try {
            Path built = module.resolve("target/built");
            if (!Files.exists(built)) {
                return false;
            }
            FileTime since = Files.getLastModifiedTime(built);
            return !isNewer(root.resolve("pom.xml"), since)
                    && !isNewer(module.resolve("pom.xml"), since)
                    && !holdsNewer(module.resolve("src"), since);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean holdsNewer(Path folder, FileTime since) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (Files.isRegularFile(file) && isNewer(file, since)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isNewer(Path file, FileTime since) throws IOException {
        return Files.getLastModifiedTime(file).compareTo(since) > 0;
    }
}
