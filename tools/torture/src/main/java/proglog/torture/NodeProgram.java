package proglog.torture;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The program that nodes run. Immutable.
///
/// @param classPath its jars and folders
/// @param java additional JVM flags, and the main class
/// @param options additional options of the nodes
record NodeProgram(List<Path> classPath, List<String> java, List<String> options) {

    /// The main class of `proglog`.
    static final String MAIN = "proglog.cli.Main";

    NodeProgram {
        // Each chapter has a logback.xml, and the first one counts. The engine jraft has newer
        // versions of classes that a library brings, too.
        classPath =
                classPath.stream()
                        .map(Path::toAbsolutePath)
                        .sorted(Comparator.comparingInt(NodeProgram::rank))
                        .toList();
        java = List.copyOf(java);
        options = List.copyOf(options);
    }

    private static int rank(Path place) {
        String name = String.valueOf(place.getFileName());
        if (name.startsWith("ch10")) {
            return 0;
        }
        return name.startsWith("ch0") ? 1 : 2;
    }

    /// The main class, from the class path of this process.
    static NodeProgram of(String main) {
        String[] places = System.getProperty("java.class.path").split(File.pathSeparator);
        return new NodeProgram(Stream.of(places).map(Path::of).toList(), List.of(main), List.of());
    }

    /// `proglog` from the class path of this process, without the classes of this tool.
    static NodeProgram current() {
        String tool = NodeProgram.class.getName().replace('.', '/') + ".class";
        List<Path> others =
                of(MAIN).classPath().stream()
                        .filter(place -> !Files.exists(place.resolve(tool)))
                        .toList();
        return new NodeProgram(others, List.of(MAIN), List.of());
    }

    /// `proglog` as it is built in another checkout.
    static NodeProgram in(Path checkout) throws IOException {
        Path target = checkout.resolve("ch10-deploy/target");
        if (!Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalArgumentException(
                    "%s is no checkout that is built: run ./proglog config there"
                            .formatted(checkout));
        }
        try (Stream<Path> own = Files.list(target);
                Stream<Path> libraries = Files.list(target.resolve("lib"))) {
            List<Path> jars =
                    Stream.concat(own, libraries)
                            .filter(file -> file.toString().endsWith(".jar"))
                            .filter(jar ->
                                    !jar.toString().matches(".*-(tests|sources|javadoc).jar"))
                            .sorted()
                            .toList();
            return new NodeProgram(jars, List.of(MAIN), List.of());
        }
    }
}
