package proglog.exam;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import proglog.course.node.NodeProgram;

/// What `./learn exam` asks for. Immutable.
///
/// @param folder takes the files of all nodes
/// @param flags the file with the JVM flags of a production node, which all measured nodes get
/// @param others the entrants that the scorecard shows below the reader's
/// @param isQuick whether each fault comes once, and measurements are short
/// @param isScored whether a scorecard follows the faults
record Plan(
        Path folder,
        Path flags,
        Entrant reader,
        Entrant model,
        List<Entrant> others,
        long seed,
        boolean isQuick,
        boolean isScored) {

    private static final String MAIN = "mylog.node.Main";
    private static final String SECURE_MAIN = "proglog.course.node.SecureMember";

    /// Reads the file that the workbook's `ExamCommand` has written.
    static Plan read(Path file) throws IOException {
        Properties plan = new Properties();
        try (Reader text = Files.newBufferedReader(file)) {
            plan.load(text);
        }
        boolean isSecure = Boolean.parseBoolean(get(plan, "secure"));
        Entrant model = answer(Scorecard.MODEL, get(plan, "model"), isSecure);
        Stream<Entrant> second =
                Stream.ofNullable(plan.getProperty("second"))
                        .map(classPath -> answer("second answer", classPath, isSecure));
        Entrant production =
                ProductionNode.entrant(
                        paths(System.getProperty("java.class.path")), Path.of(get(plan, "acl")));
        return new Plan(
                Path.of(get(plan, "folder")),
                Path.of(get(plan, "flags")),
                answer("yours", get(plan, "reader"), isSecure),
                model,
                Stream.concat(Stream.concat(Stream.of(model), second), Stream.of(production))
                        .toList(),
                Long.parseLong(get(plan, "seed")),
                Boolean.parseBoolean(get(plan, "quick")),
                Boolean.parseBoolean(get(plan, "scored")));
    }

    private static String get(Properties plan, String key) {
        return Objects.requireNonNull(plan.getProperty(key), key);
    }

    private static Entrant answer(String name, String classPath, boolean isSecure) {
        return new Entrant(
                name,
                new NodeProgram(isSecure ? SECURE_MAIN : MAIN, paths(classPath), List.of()),
                isSecure);
    }

    private static List<Path> paths(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }

    /// The command that repeats the schedule of faults.
    String repetition() {
        return "./learn exam --seed "
                + seed
                + (isQuick ? " --quick" : "")
                + (reader.usesTls() ? " --secure" : "");
    }
}
